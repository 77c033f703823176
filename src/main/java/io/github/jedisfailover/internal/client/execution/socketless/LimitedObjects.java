package io.github.jedisfailover.internal.client.execution.socketless;

import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.call.CallMessages;
import io.github.jedisfailover.internal.client.execution.call.RoutingExecutor;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.internal.client.pool.queue.FairLoans;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.commons.pool2.BasePooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Lends the objects of {@code asPool()} within the limit of a {@code JedisFailoverPool}. Each
 * borrower gets a new object. Commons Pool tracks it until its first close, so that its statistics
 * and its removal of abandoned objects work. Thread-safe.
 */
@NullMarked
public final class LimitedObjects {
  private final CallPaths paths;
  private final CallContext context;
  private final GenericObjectPool<Jedis> pool;
  private final FairLoans<Jedis> loans;
  private final Consumer<Jedis> removing;

  private LimitedObjects(
      CallPaths paths,
      GenericObjectPool<Jedis> pool,
      FairLoans.Borrowing<Jedis> borrowing,
      Consumer<Jedis> removing) {
    this.paths = paths;
    this.context = paths.context();
    this.pool = pool;
    this.loans = new FairLoans<>(pool, borrowing, context.clock());
    this.removing = removing;
    paths.calls().include(pool::getNumActive);
  }

  /** Creates the objects for Commons Pool, whose constructor needs it before a client exists. */
  public static final class Factory extends BasePooledObjectFactory<Jedis>
      implements ClientAccess.CallSource {
    private volatile @Nullable LimitedObjects opened;

    /**
     * Must be called once, before the first borrower.
     *
     * @param pool supplies the limits, and must keep no idle objects
     * @param borrowing Commons Pool's own {@code borrowObject}
     * @param removing makes Commons Pool forget a closed object
     */
    public LimitedObjects open(
        CallPaths paths,
        GenericObjectPool<Jedis> pool,
        FairLoans.Borrowing<Jedis> borrowing,
        Consumer<Jedis> removing) {
      LimitedObjects objects = new LimitedObjects(paths, pool, borrowing, removing);
      opened = objects;
      return objects;
    }

    @Override
    public Jedis create() {
      LimitedObjects objects = Objects.requireNonNull(opened);
      return new PoolJedis(objects.paths, PoolJedis.OnGap.THROW, objects::closed);
    }

    @Override
    public PooledObject<Jedis> wrap(Jedis jedis) {
      return new DefaultPooledObject<>(jedis);
    }

    @Override
    public ClientAccess.Calls callsInFlight() {
      return Objects.requireNonNull(opened).paths.calls();
    }
  }

  private void closed(Jedis jedis) {
    try {
      removing.accept(jedis);
    } finally {
      loans.leave();
    }
  }

  /**
   * Waits until fewer objects than the limit are in use.
   *
   * @param maxWait negative for the call timeout
   */
  public Jedis borrow(Duration maxWait) {
    Duration limit = maxWait.isNegative() ? context.config().callTimeout() : maxWait;
    NodePresence.awaitAny(context, paths.borrowers()::isClosed);
    requireOpen();
    long start = context.clock().millis();
    try {
      return take(loans.enter(limit));
    } catch (JedisException e) {
      throw e;
    } catch (Exception e) {
      requireOpen();
      throw explained(e, context.clock().millis() - start);
    }
  }

  private Jedis take(Duration left) throws Exception {
    boolean lent = false;
    try {
      Jedis jedis = loans.take(left, this::requireOpen);
      lent = true;
      return jedis;
    } finally {
      if (!lent) {
        loans.leave();
      }
    }
  }

  private void requireOpen() {
    if (paths.borrowers().isClosed()) {
      throw RoutingExecutor.closedClient(context);
    }
  }

  private JedisException explained(Exception failure, long millis) {
    String spent = millis + " ms (" + usage() + ")";
    if (failure instanceof InterruptedException) {
      Thread.currentThread().interrupt();
      return new JedisException(
          context.messagePrefix()
              + "interrupted while waiting for a Jedis instance, after "
              + spent,
          failure);
    }
    if (failure instanceof NoSuchElementException && lacksMaster()) {
      // The borrowers are waiting for a master, so a higher limit would not help.
      return context
          .watch()
          .refused(
              CallWatch.BORROW, CallMessages.noConnection(context, true, "master", spent, null));
    }
    return new JedisException(
        context.messagePrefix() + "no Jedis instance became free within " + spent, failure);
  }

  private boolean lacksMaster() {
    Lane master = context.routes().table().master();
    return master == null || !master.pool().isReachable() || master.pool().waiters().isRefusing();
  }

  /** Describes the pool's usage for messages. */
  public String usage() {
    return "pool '%s': %d of %s in use, %d waiting"
        .formatted(
            context.config().clientName(),
            pool.getNumActive(),
            pool.getMaxTotal() < 0 ? "any number" : pool.getMaxTotal(),
            waiting());
  }

  /**
   * Closes an object. Another thread than its borrower does this to abort its use, so that thread
   * does not send an open pipeline.
   */
  public static void invalidate(Jedis jedis) {
    if (jedis instanceof PoolJedis own) {
      own.invalidate();
    } else {
      jedis.close();
    }
  }

  public int waiting() {
    return loans.waiting();
  }

  /** Wakes the waiting borrowers, which then throw. The client must be closing. */
  public void close() {
    loans.dissolve();
  }
}
