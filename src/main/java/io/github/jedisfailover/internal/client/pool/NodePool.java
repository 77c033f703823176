package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.pool.connection.CommandListener;
import io.github.jedisfailover.internal.client.pool.connection.HelloRole;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.LiveConnections;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.NodeEvidence;
import io.github.jedisfailover.internal.client.pool.connection.PoolReplacement;
import io.github.jedisfailover.internal.client.pool.consumer.ConsumerLoad;
import io.github.jedisfailover.internal.client.pool.consumer.ConsumerPlaces;
import io.github.jedisfailover.internal.client.pool.consumer.FilledPoolWatch;
import io.github.jedisfailover.internal.client.pool.dial.NodeWaiters;
import io.github.jedisfailover.internal.client.pool.history.LoginHistory;
import io.github.jedisfailover.internal.client.pool.history.LongReads;
import io.github.jedisfailover.internal.client.pool.history.MasterHistory;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedUse;
import io.github.jedisfailover.internal.client.pool.queue.Alternative;
import io.github.jedisfailover.internal.client.pool.queue.FairLoans;
import io.github.jedisfailover.internal.client.pool.queue.HeldBackException;
import io.github.jedisfailover.internal.client.pool.socket.EndWatch;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import io.github.jedisfailover.metrics.PoolFigures;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.Pool;

/**
 * The connections to one node in one role, until the node loses the role. Thread-safe.
 *
 * <p>Once retired it never lends again, and every connection it ever opened is closed.
 */
public final class NodePool {
  /** The evictor's thread is shared by the whole JVM: closing never waits for it for long. */
  private static final Duration EVICTOR_PATIENCE = Duration.ofMillis(100);

  private final NodeAddress address;
  private final NodeRole role;
  private final long generation;
  private final PoolMeter meter;
  private final LiveConnections live;
  private final NodeConnectionPool pool;
  private final RunIdGate gate;
  private final int maxIdle;
  private final NodeDialler dialler;
  private final NodeDialler rawDialler;
  private final NodeConnectionFactory factory;
  private final NodeProbe probe;
  private final LongReads longReads;
  private final LoginHistory logins;
  private final MonotonicClock clock;
  private final Multiplexing sharing;
  private final List<SharedSlot> slots; // By the ordinal of their use.
  private final FairLoans<Connection> loans;
  private final Runnable refusal = this::refuseIfRetired; // once, and not for each loan
  private final AtomicInteger held = new AtomicInteger(); // Consumers that have a connection.
  private final ConsumerPlaces consumers;
  private final FilledPoolWatch filled;
  private final Runnable addConsumer = this::addConsumer;
  private final PoolReplacement replacement;
  private final Retirement retirement;
  private final NodeWaiters waiters;
  private final StallWatch stalls;
  private volatile boolean damaged;
  private volatile boolean reachable = true;

  /**
   * Opens no connection.
   *
   * @param gate asked before each new connection to a master
   * @param config of this pool alone: it is changed here
   * @param allowance how many blocking commands and subscriptions do not count towards its size
   * @param clock for the age of connections, and for the watch of a master's end; a replica has no
   *     watch, its reads move on
   * @param meter its name and what is measured
   * @param witness told of the commands that a master runs
   */
  NodePool(
      NodeAddress address,
      NodeRole role,
      RunIdGate gate,
      MasterHistory history,
      LoginHistory logins,
      long generation,
      Supplier<JedisClientConfig> connections,
      GenericObjectPoolConfig<Connection> config,
      int allowance,
      MonotonicClock clock,
      PoolMeter meter,
      CommandListener witness,
      TimeoutWatch timeouts,
      Multiplexing sharing,
      PoolReplacement replacement) {
    this.replacement = replacement;
    this.sharing = sharing;
    this.logins = logins;
    this.meter = meter;
    this.live =
        new LiveConnections(role == NodeRole.MASTER ? new EndWatch(clock) : null, timeouts, clock);
    this.address = address;
    this.role = role;
    this.generation = generation;
    HostAndPort node = new HostAndPort(address.host(), address.port());
    config.setEvictorShutdownTimeout(EVICTOR_PATIENCE);
    waiters = new NodeWaiters(address, live.dials(), this::redial, timeouts, clock);
    factory =
        new NodeConnectionFactory(
            node,
            role == NodeRole.MASTER ? gate : null,
            history,
            logins,
            connections,
            live,
            clock,
            meter,
            role == NodeRole.MASTER ? witness : CommandListener.NOBODY);
    maxIdle = config.getMaxIdle();
    IdleConnectionTrimmer.closeLater(config, allowance);
    this.gate = gate;
    pool = new NodeConnectionPool(this, factory, config);
    dialler = new NodeDialler(this, factory);
    rawDialler = new NodeDialler(this, factory);
    this.clock = clock;
    longReads = new LongReads(live.evidence(), clock);
    stalls = new StallWatch(live, this::checkIdleConnection);
    probe = new NodeProbe(this, live, timeouts, clock);
    consumers = new ConsumerPlaces(pool, allowance);
    loans = new FairLoans<>(pool, consumers::size, pool::take, clock);
    filled = new FilledPoolWatch(meter.name(), address, consumers, loans, timeouts, clock);
    slots =
        Stream.of(SharedUse.values())
            .map(use -> new SharedSlot(this, factory, live, sharing, clock, use))
            .toList();
    retirement = new Retirement(pool, live, loans, slots, timeouts, filled);
    live.evidence().onExpected(probe::expectReply);
    timeouts.addTimer(probe);
    timeouts.addTimer(filled);
  }

  /** Returns the pool that lent a connection. The connection must come from {@link #borrow()}. */
  public static NodePool lenderOf(NodeConnection lent) {
    return ((NodeConnectionPool) lent.home()).owner();
  }

  public NodeAddress address() {
    return address;
  }

  public NodeRole role() {
    return role;
  }

  /** Tells pools of the same node apart: each new pool has a higher one. */
  public long generation() {
    return generation;
  }

  /** Returns whether it was already retired at that time. */
  public boolean isRetiredSince(long nanos) {
    return isRetired() && nanos - retirement().begunAt() >= 0;
  }

  /** Returns whether it was retired, and its node was down before or after that change. */
  public boolean isRetiredAsDown() {
    return retirement().isAbrupt();
  }

  public boolean isRetired() {
    return live.isRetired();
  }

  /** For Jedis' own iterations, which borrow by themselves. */
  public Pool<Connection> jedisPool() {
    return pool;
  }

  /** Opens connections that are not kept in the pool. */
  public NodeDialler dialler() {
    return dialler;
  }

  /** Opens a connection that does not count as one of the pool's. It fails as {@link #borrow()}. */
  public RawConnection dialRaw() {
    return new RawConnection(rawDialler, live);
  }

  /**
   * Lends a connection; {@code close()} gives it back. Waits as long as the pool's own {@code
   * maxWait} says.
   *
   * @throws LeaseFailedException if there is none: nothing was sent
   * @throws JedisException if interrupted; the flag stays set
   */
  public NodeConnection borrow() {
    return checked(borrowWithin(null, null, false));
  }

  /**
   * As {@link #borrow()}.
   *
   * @param maxWait longest wait; the pool's own applies if shorter, except during the warm-up
   * @param worth whether to go on waiting while all connections are in use, asked now and then;
   *     {@code null} for yes
   */
  public NodeConnection borrow(Duration maxWait, BooleanSupplier worth) {
    return checked(borrowWithin(maxWait, worth, false));
  }

  /** Works like {@link #borrow(Duration, BooleanSupplier)} for a blocking command. */
  public NodeConnection borrowForConsumer(Duration maxWait, BooleanSupplier worth) {
    return checked(borrowWithin(maxWait, worth, true));
  }

  /**
   * Works like {@link #borrow(Duration, BooleanSupplier)}, but returns null if this shared
   * connection becomes ready while the caller queues.
   */
  public NodeConnection borrowUnlessShared(SharedUse use, Duration maxWait, BooleanSupplier worth) {
    refuseIfRetired();
    SharedSlot slot = slots.get(use.ordinal());
    Alternative shared = new Alternative(() -> !isDemoted() && slot.isReady(), worth);
    Duration wait = limited(maxWait);
    NodeConnection lent;
    try {
      lent = lend(wait, maxWait, shared, false);
    } catch (Exception e) {
      boolean exhausted = FairLoans.isExhausted(e);
      if (exhausted && wait.compareTo(maxWait) < 0) {
        shared
            .getAsBoolean(); // The pool's own limit has ended the wait, and the call has time left.
      }
      if (exhausted && shared.isTaken()) {
        return null;
      }
      throw explained(e);
    }
    return checked(lent);
  }

  private Duration limited(Duration maxWait) {
    Duration own = pool.getMaxWaitDuration();
    return maxWait != null && (own.isNegative() || maxWait.compareTo(own) < 0) ? maxWait : own;
  }

  /** Returns null if the pool stays full for this long, which does not count as a timeout. */
  public NodeConnection tryBorrow(Duration maxWait) {
    refuseIfRetired();
    NodeConnection lent;
    try {
      lent = lend(maxWait, maxWait, null, false);
    } catch (Exception e) {
      if (FairLoans.isExhausted(e)) {
        return null;
      }
      throw explained(e);
    }
    return checked(lent);
  }

  /**
   * Opens a connection beyond the pool's limit, which is closed when it is returned.
   *
   * @param onReturn runs then, or if this method throws
   */
  public NodeConnection borrowExtra(Runnable onReturn) {
    NodeConnection made;
    try {
      made = dialler.dial();
    } catch (RuntimeException | Error e) {
      onReturn.run();
      throw e;
    }
    pool.lendExtra(
        made,
        () -> {
          dialler.end(made);
          onReturn.run();
        });
    return checked(made);
  }

  private NodeConnection checked(NodeConnection lent) {
    requireAnswered(lent);
    if (isDemoted()) {
      requireMaster(lent);
    }
    return lent;
  }

  private void requireAnswered(NodeConnection lent) {
    if (lent.socket().hasTimedOut()) {
      lent.close();
      throw checkTimedOut();
    }
  }

  /** Returns the failure of a borrower whose connection has not answered its check in time. */
  private LeaseFailedException checkTimedOut() {
    return new LeaseFailedException(
        LeaseFailedException.Reason.CONNECT,
        "Cannot connect to " + address,
        new JedisConnectionException(new SocketTimeoutException("Read timed out")));
  }

  /** Returns whether this is a master's pool whose node has last been seen as a replica. */
  public boolean isDemoted() {
    return role == NodeRole.MASTER && evidence().isDemoted();
  }

  /**
   * Queries the node's role.
   *
   * @throws LeaseFailedException unless it is the master. The connection is then returned.
   */
  public void requireMaster(NodeConnection lent) {
    boolean master = false;
    try {
      long askedAt = clock.nanos();
      lent.timeouts().beginCheck();
      lent.ask(HelloRole.QUERY);
      master = HelloRole.allowsMaster(lent.questions().replyWithin(0));
      evidence().sawRole(master, askedAt);
    } catch (JedisConnectionException e) {
      throw explained(e);
    } catch (Error e) {
      lent.setBroken();
      throw e;
    } finally {
      lent.timeouts().endCheck();
      if (!master) {
        distrustConnectionsAsOldAs(lent);
        lent.setBroken(); // The name or the proxy may lead to the master by now.
        lent.close();
      }
    }
    if (!master) {
      throw new LeaseFailedException(
          LeaseFailedException.Reason.CONNECT,
          "READONLY: " + address + " has become a replica",
          null);
    }
  }

  /**
   * @param timeLeft until the caller's deadline; {@code null} if it has none
   */
  private NodeConnection borrowWithin(Duration timeLeft, BooleanSupplier worth, boolean consumer) {
    refuseIfRetired();
    try {
      return lend(limited(timeLeft), timeLeft, worth, consumer);
    } catch (Exception e) {
      throw explained(e);
    }
  }

  private NodeConnection lend(
      Duration maxWait, Duration timeLeft, BooleanSupplier worth, boolean consumer)
      throws Exception {
    long begin = meter.begin();
    boolean entered = false;
    NodeConnection lent = null;
    // During the warm-up, consumers queue like all callers, so that they do not connect at once.
    boolean exempt = consumer && !loans.isHeld() && consumers.tryAdd();
    try {
      Duration left = exempt ? maxWait : loans.enter(maxWait, timeLeft, worth);
      entered = true;
      lent = take(left);
      lent.onBlocking(exempt ? this::consumerConnected : addConsumer);
      if (consumer) {
        lent.beginBlocking();
      }
      meter.lent(lent, begin);
      return lent;
    } catch (OutOfMemoryError e) {
      if (entered) {
        markDamaged();
      }
      throw e;
    } finally {
      if (entered && lent == null) {
        leave(exempt);
      }
    }
  }

  /** Turns a borrower that has a place into a consumer. */
  private void addConsumer() {
    if (consumers.add()) {
      loans.leave();
    }
    consumerConnected();
  }

  private void consumerConnected() {
    held.incrementAndGet();
    filled.consumerAdded();
  }

  private void leave(boolean consumer) {
    if (!consumer || consumers.remove()) {
      loans.leave();
    }
  }

  private NodeConnection take(Duration left) throws Exception {
    return (NodeConnection) loans.take(left, refusal); // The pool's factory makes no other kind.
  }

  /** The connection that many callers use at once; {@code null} if there is none at the moment. */
  public SharedConnection shared(SharedUse use, long now) {
    return isDemoted() ? null : slots.get(use.ordinal()).get(now);
  }

  public Multiplexing sharing() {
    return sharing;
  }

  Stream<SharedConnection> allShared() {
    return slots.stream().flatMap(slot -> slot.open().stream());
  }

  /** For people, to follow other words; empty while there is none. */
  String describeShared() {
    return slots.stream().map(SharedSlot::describe).collect(Collectors.joining());
  }

  /** How many connections it lends at most, without the allowance for consumers. */
  int mostLent() {
    int size = consumers.size();
    return size < 0 ? Integer.MAX_VALUE : Math.max(1, size);
  }

  FairLoans<Connection> loans() {
    return loans;
  }

  /** Connects; on this thread. */
  void addIdle() throws Exception {
    pool.addObject();
  }

  /** How many connections there ever were at one time. */
  int mostConnections() {
    return live.most();
  }

  /** A connection that was lent is back in the pool, or closed. */
  void isBack(boolean consumer) {
    if (consumer) {
      held.decrementAndGet();
    }
    leave(consumer);
  }

  /** Wakes sleeping callers. Call it only once they can borrow the returned connection. */
  void announceReturn(Connection connection) {
    if (!connection.isBroken()) {
      waiters.connectionAvailable();
    }
  }

  /** Requests a {@link PoolReplacement}. */
  void markDamaged() {
    damaged = true;
    replacement.request();
  }

  boolean isDamaged() {
    return damaged;
  }

  /** How many wait for a connection. */
  int waiting() {
    return loans.waiting();
  }

  public boolean admits(String runId) {
    return gate.admits(runId);
  }

  PoolMeter meter() {
    return meter;
  }

  /** As it is now. */
  PoolFigures figures() {
    return new PoolFigures(
        meter.name(),
        address,
        role,
        pool.getNumActive() + dialler.open(),
        pool.getNumIdle(),
        pool.getMaxTotal(),
        maxIdle,
        pool.getMinIdle(),
        loans.waiting());
  }

  /**
   * Which server process answers on a connection that this pool lent: its run id, or the address if
   * the user may not run INFO.
   */
  public String processOf(NodeConnection lent) {
    return lent.server().process(address.toString());
  }

  /**
   * As {@link #borrow()}, for a subscription: closed and not lent again when it ends.
   *
   * @param preparation may run commands before the connection subscribes
   */
  public PubSubLink borrowForPubSub(Consumer<NodeConnection> preparation) {
    NodeConnection connection = borrowWithin(null, null, true);
    requireAnswered(connection);
    connection.witnessedBy(CommandListener.NOBODY); // one thread sends, another one reads
    PubSubLink link = new PubSubLink(connection);
    try {
      preparation.accept(connection);
    } catch (RuntimeException | Error e) {
      link.close();
      throw e;
    }
    return link;
  }

  ConsumerLoad consumerLoad() {
    return filled.load(held.get());
  }

  public NodeEvidence evidence() {
    return live.evidence();
  }

  public LoginHistory logins() {
    return logins;
  }

  public LongReads longReads() {
    return longReads;
  }

  public NodeWaiters waiters() {
    return waiters;
  }

  public StallWatch stalls() {
    return stalls;
  }

  private void checkIdleConnection() {
    NodeConnection idle = pool.getNumIdle() > 0 ? tryBorrow(Duration.ZERO) : null;
    if (idle != null) {
      idle.close();
    }
  }

  private void redial() {
    factory.ping();
  }

  public NodeProbe probe() {
    return probe;
  }

  /** Records the node's reply to {@code INFO replication}, which was sent after this time. */
  public void reported(Progress said, long askedAt) {
    factory.reported(said, askedAt);
  }

  void refuseIfRetired() {
    if (live.isRetired()) {
      throw retired(null);
    }
  }

  private LeaseFailedException retired(Exception cause) {
    return new LeaseFailedException(
        LeaseFailedException.Reason.RETIRED,
        "Pool of " + this + " was closed because the topology changed or the client was closed",
        cause);
  }

  JedisException explained(Exception e) {
    // Closing a pool interrupts its waiters, which looks like an interrupt of the caller: the
    // retired flag tells the two apart.
    if (live.isRetired()) {
      return retired(e);
    }
    if (e instanceof InterruptedException) {
      Thread.currentThread().interrupt();
      return new JedisException("Interrupted while waiting for a connection to " + address, e);
    }
    if (e instanceof HeldBackException) {
      return LeaseFailedException.warmingUp(address);
    }
    if (FairLoans.isExhausted(e)) {
      meter.timedOut();
      filled.exhausted();
      return new LeaseFailedException(
          LeaseFailedException.Reason.EXHAUSTED,
          "No free connection to "
              + address
              + " ("
              + pool.getNumActive()
              + " in use, "
              + held.get()
              + " of them by blocking commands, subscriptions and Jedis objects bound by SELECT or WATCH)",
          e);
    }
    return new LeaseFailedException(
        LeaseFailedException.Reason.CONNECT, "Cannot connect to " + address, e);
  }

  /**
   * A connection has failed a check: its idle neighbours, opened before, may be dead too and are
   * not lent any more.
   *
   * @param failed the connection, lent by this pool
   */
  public void distrustConnectionsAsOldAs(NodeConnection failed) {
    live.checkFailed(failed);
  }

  /**
   * Has the other connections checked before their next use, because one has failed in a call. They
   * are not discarded, since a server at {@code maxclients} would accept no replacements. {@link
   * ForgottenConnections} handles a timeout.
   *
   * @return false if the failure is no evidence about the node
   */
  public boolean doubtConnectionsAfter(NodeConnection failed) {
    if (failed.wasClosedByInterrupt()) {
      return false;
    }
    if (failed.socket().hasTimedOut()) {
      live.timedOut(); // The holder of a connection may have set a timeout of its own.
    } else {
      live.doubt();
    }
    return true;
  }

  /**
   * The topology's view of the node. Losing sight of it closes nothing, but the idle connections
   * may be dead: a write that is sent on one of them would end with an unknown outcome.
   */
  void seenReachable(boolean now) {
    if (reachable && !now) {
      live.doubt();
    }
    reachable = now;
  }

  /**
   * @param renew whether idle connections are not lent any more
   */
  void configure(Duration maxWait, boolean renew) {
    pool.setMaxWait(maxWait);
    if (renew) {
      live.distrust(live.era());
    }
  }

  Retirement retirement() {
    return retirement;
  }

  /** When the first of the calls began that wait for this master; empty if none does. */
  public OptionalLong writingSince() {
    return Stream.concat(
            Stream.of(live.writingSince()), allShared().map(SharedConnection::writingSince))
        .flatMapToLong(OptionalLong::stream)
        .reduce((one, other) -> one - other < 0 ? one : other);
  }

  void ping(int millis, boolean atKnownAddress) {
    factory.ping(millis, atKnownAddress);
  }

  /** Returns whether a call at this node would connect, instead of using an open connection. */
  boolean needsNewConnection() {
    boolean full = pool.getMaxTotal() >= 0 && pool.getNumActive() >= pool.getMaxTotal();
    return role == NodeRole.MASTER && gate.isShut() || pool.getNumIdle() == 0 && !full;
  }

  /** Returns whether the pool has no connection, apart from those that are being opened. */
  public boolean isEmpty() {
    return pool.getNumActive() + pool.getNumIdle() + dialler.open() == 0;
  }

  /** Returns whether calls hold or share open connections, not counting blocked ones. */
  public boolean isInUse() {
    return pool.getNumActive() + dialler.open() > held.get() || allShared().findAny().isPresent();
  }

  /** Works like {@link #isInUse}, but idle connections count too. */
  public boolean hasOpenConnection() {
    // The sum of active and idle connections can miss one that is changing between the two.
    return pool.getCreatedCount() - pool.getDestroyedCount() + dialler.open() > held.get()
        || allShared().findAny().isPresent();
  }

  /** As last seen. */
  public boolean isReachable() {
    return reachable;
  }

  /** Makes the idle connections use credentials that were renewed. */
  void revalidateIdle() throws Exception {
    pool.evict();
  }

  @Override
  public String toString() {
    return address + " (" + role + ", generation " + generation + ")";
  }
}
