package io.github.jedisfailover.internal.client.execution.adapter;

import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.call.NodeSearch;
import io.github.jedisfailover.internal.client.execution.failure.NotConnectedException;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.execution.stats.CallsInFlight;
import io.github.jedisfailover.internal.client.pool.NodeDialler;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.RouteTable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.PooledObjectFactory;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Makes {@code Jedis} objects for a pool. Each is one connection to one node, and is lent for as
 * long as that node is what the pool is for. Never waits for a node to appear: inside of Commons
 * Pool that would hold up whoever waits for the same room.
 */
public final class JedisObjects implements PooledObjectFactory<Jedis>, ClientAccess.CallSource {
  private static final Log log = Log.of(JedisObjects.class);

  private static final CommandArguments BORROW = new CommandArguments(Protocol.Command.PING);

  /** How long an object of a fallback node is lent, before the first choices are tried again. */
  private static final long FALLBACK_NANOS = 1_000_000_000;

  private final AtomicInteger turns = new AtomicInteger();
  private volatile CallContext context;
  private volatile CallsInFlight calls;
  private volatile ObjectSpread spread;
  private volatile NodeSearch search;

  /** The pool exists before what it needs; until then nothing is made. */
  public void open(CallContext context, CallsInFlight calls) {
    this.calls = calls;
    this.context = context;
    this.spread = new ObjectSpread(context.clock());
    this.search = new NodeSearch(context);
  }

  @Override
  public CallsInFlight callsInFlight() {
    return calls;
  }

  @Override
  public PooledObject<Jedis> makeObject() throws NotConnectedException {
    NodeSearch nodes = search;
    if (nodes == null) {
      throw new NotConnectedException(new JedisConnectionException("No node to connect to"));
    }
    RouteTable<Lane> table = table();
    int turn = turns.getAndIncrement();
    long generation = spread.generation(table.inTurn());
    LentJedis made =
        nodes.once(BORROW, CommandIntent.ANY_NODE, turn, (lane, rounds) -> connect(lane));
    made.generation = generation;
    if (table.takesTurns()) {
      Lane intended = table.candidate(CommandIntent.ANY_NODE, turn, 0);
      if (intended.pool() != made.node) {
        spread.missed(intended);
      }
    }
    return new DefaultPooledObject<>(made);
  }

  private LentJedis connect(Lane node) {
    LentJedis made = new LentJedis(node.pool());
    try {
      if (made.node.isDemoted()) {
        made.node.requireMaster(made.connection);
      }
    } catch (JedisException e) {
      made.dialler().end(made.connection);
      throw e;
    }
    made.fallbackUntil = context.clock().nanos() + (isFirstChoice(made) ? 0 : FALLBACK_NANOS);
    made.connection.leftovers().onSubscribe(() -> calls.exclude(made.connection));
    if (node.isReplica()) {
      context.touches().watch(made.connection);
    }
    return made;
  }

  private RouteTable<Lane> table() {
    CallContext opened = context;
    return opened == null ? RouteTable.empty() : opened.routes().table();
  }

  /** In the borrower's thread: a stale object ends here and the borrower goes on to the next. */
  @Override
  public void activateObject(PooledObject<Jedis> pooled) throws NotConnectedException {
    LentJedis jedis = (LentJedis) pooled.getObject();
    if (jedis.node.isDemoted()
        || !isFirstChoice(jedis) && !isRecentFallback(jedis)
        || isFromEarlierSpread(jedis, pooled)
        || !jedis.dialler().mayBeLent(jedis.connection, pooled)) {
      throw new NotConnectedException(new JedisConnectionException("stale"));
    }
    int database = context.config().clientConfig().getDatabase();
    if (jedis.getDB() != database || jedis.connection.leftovers().hasSelected()) {
      jedis.select(database);
      jedis.connection.leftovers().selectedBack();
    }
  }

  /** Commons Pool would fail the borrower if it could not lend the object that it has just made. */
  private boolean isFromEarlierSpread(LentJedis jedis, PooledObject<Jedis> pooled) {
    return jedis.generation != spread.generation(table().inTurn()) && pooled.getBorrowedCount() > 1;
  }

  private boolean isRecentFallback(LentJedis jedis) {
    return jedis.fallbackUntil - context.clock().nanos() > 0;
  }

  private boolean isFirstChoice(LentJedis jedis) {
    return table().isFirstChoice(lane -> lane.pool() == jedis.node);
  }

  @Override
  public boolean validateObject(PooledObject<Jedis> pooled) {
    LentJedis jedis = (LentJedis) pooled.getObject();
    return jedis.dialler().answers(jedis.connection);
  }

  @Override
  public void passivateObject(PooledObject<Jedis> pooled) {
    LentJedis jedis = (LentJedis) pooled.getObject();
    jedis.dialler().rest(jedis.connection);
  }

  @Override
  public void destroyObject(PooledObject<Jedis> pooled) {
    LentJedis jedis = (LentJedis) pooled.getObject();
    jedis.dialler().end(jedis.connection);
  }

  /**
   * An object is lent from here on, until {@link #isBack}.
   *
   * @param giveBack receives an object whose check has timed out
   */
  public Jedis lent(Jedis jedis, Consumer<Jedis> giveBack) throws NotConnectedException {
    LentJedis lent = (LentJedis) jedis;
    if (lent.connection.socket().hasTimedOut()) {
      discard(jedis);
      giveBack.accept(jedis);
      throw new NotConnectedException(lent.node.checkTimedOut());
    }
    lent.borrower = Thread.currentThread();
    lent.lent.set(true);
    lent.connection.held();
    lent.connection.lentToApplication();
    BorrowerDurableWrites.guard(context, lent.node, lent.connection);
    return jedis;
  }

  /**
   * To be asked before the next borrower can have it.
   *
   * @return whether it was lent: false if it is given back twice
   */
  public boolean isBack(Jedis jedis) {
    finishPipeline(jedis);
    return jedis instanceof LentJedis known && known.lent.compareAndSet(true, false);
  }

  /**
   * Must precede an invalidation. Another thread than the borrower invalidates an object to abort
   * its use, so that thread must not deliver the pipeline. A broken object may merely be closed.
   */
  public void beginInvalidation(Jedis jedis) {
    if (jedis instanceof LentJedis known
        && !Thread.currentThread().equals(known.borrower)
        && !known.isBroken()) {
      known.aborter = Thread.currentThread();
    }
  }

  private static void finishPipeline(Jedis jedis) {
    if (jedis instanceof LentJedis known && !Thread.currentThread().equals(known.aborter)) {
      known.connection.finishPipeline(known::resetState);
    }
  }

  /** Works like {@code NodePool.announceReturn} for an object that was lent. */
  public void announceReturn(Jedis jedis) {
    LentJedis returned = (LentJedis) jedis;
    returned.node.announceReturn(returned.connection);
  }

  /** Makes an object ready to be given back by a user who has done with it. Never throws. */
  public void settle(Jedis jedis) {
    try {
      finishPipeline(jedis);
      jedis.resetState();
      if (jedis instanceof LentJedis lent && (lent.node.isDemoted() || lent.isBroken())) {
        discard(jedis);
      }
    } catch (RuntimeException e) {
      log.debug("a broken Jedis instance was returned to the pool", e);
      discard(jedis);
    }
  }

  /** Has its socket closed, so that it is never lent again, and the node looked at if it failed. */
  public void discard(Jedis jedis) {
    finishPipeline(jedis);
    if (jedis instanceof LentJedis lent) {
      boolean refused = lent.node.isDemoted();
      boolean failed = (refused || lent.isBroken()) && !lent.node.isRetired();

      lent.connection.cut();
      if (failed && lent.node.doubtConnectionsAfter(lent.connection)) {
        context.trouble().accept(lent.node.address());
      }
    }
  }

  /** Remembers where it came from, and whether it is lent. */
  private static final class LentJedis extends Jedis {
    private final NodePool node;
    private final NodeConnection connection;
    private final AtomicBoolean lent = new AtomicBoolean();
    private volatile long fallbackUntil;
    private volatile long generation;
    private volatile Thread borrower;
    private volatile Thread aborter; // Null unless another thread has invalidated the object.

    LentJedis(NodePool node) {
      this(node, node.dialler().dial());
    }

    private LentJedis(NodePool node, NodeConnection connection) {
      super(connection);
      this.node = node;
      this.connection = connection;
      connection.socket().forJedisPool();
    }

    NodeDialler dialler() {
      return node.dialler();
    }
  }
}
