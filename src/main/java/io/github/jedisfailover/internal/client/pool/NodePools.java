package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.client.pool.connection.CommandListener;
import io.github.jedisfailover.internal.client.pool.connection.PoolReplacement;
import io.github.jedisfailover.internal.client.pool.consumer.ConsumerLoad;
import io.github.jedisfailover.internal.client.pool.consumer.ConsumerPlaces;
import io.github.jedisfailover.internal.client.pool.history.LoginHistory;
import io.github.jedisfailover.internal.client.pool.history.MasterHistory;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.PoolFigures;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.authentication.core.Token;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.authentication.AuthXManager;

/**
 * Keeps the pools in step with the snapshot: one per node and role.
 *
 * <p>A pool is retired when its node leaves the snapshot, changes its role, or is a replica that
 * the source cannot reach. The master's pool lives until a snapshot names another master: a master
 * that one observer cannot reach may be working for everybody else.
 */
public final class NodePools implements AutoCloseable {
  private static final Log log = Log.of(NodePools.class);

  /** A replica with no free connection passes the read on soon, to the next node. */
  private static final Duration REPLICA_WAIT = Duration.ofMillis(100);

  private volatile ResolvedConfig config;
  private volatile JedisClientConfig connections;
  private final MonotonicClock clock;
  private final FailoverMetrics metrics;
  private final CommandListener witness;
  private final RetiredPools retired;
  private final Multiplexing sharing;
  private final MasterHistory history = new MasterHistory();
  private final AtomicBoolean hasLoggedIn = new AtomicBoolean();
  private final TimeoutWatch timeouts = new TimeoutWatch();
  private final PoolReplacement replacement = new PoolReplacement(timeouts);
  private final Semaphore tokenRenewed = new Semaphore(0);
  // One reference for the client's life: a method reference made anew is never found again.
  private final Consumer<Token> tokenHook = token -> tokenRenewed.release();
  private volatile RunIdGate gate = new RunIdGate(); // of the newest master's pool
  private final ReentrantLock lock = new ReentrantLock();
  private Map<NodeAddress, NodePool> pools = Map.of();
  private long lastGeneration;
  private DaemonThreads threads; // under the lock
  private int mastersMost; // under the lock
  private final Map<String, PoolMeter> meters = new HashMap<>(); // under the lock
  private boolean closed; // under the lock

  /**
   * @param connections how to connect, with the protocol already settled
   * @param onCut told of each retired pool that had open connections, on the thread that cuts;
   *     never waits
   * @param witness told of the commands that masters run
   */
  public NodePools(
      ResolvedConfig config,
      JedisClientConfig connections,
      MonotonicClock clock,
      FailoverMetrics metrics,
      ObjIntConsumer<NodeAddress> onCut,
      CommandListener witness) {
    this.config = config;
    this.connections = connections;
    this.clock = clock;
    this.metrics = metrics;
    this.witness = witness;
    timeouts.callTimeout(config.callTimeout());
    timeouts.checkMillis(config.checkTimeoutMillis());
    sharing = new Multiplexing(metrics, timeouts, config.sharedWriteLimit());
    retired =
        new RetiredPools(
            config.clientName(), clock, (pool, open) -> onCut.accept(pool.address(), open));
  }

  /**
   * Starts the threads. With a token manager: gets the first token, so that no later step waits for
   * one under a lock.
   */
  public void start(DaemonThreads threads) {
    AuthXManager tokens = connections.getAuthXManager();
    if (tokens != null) {
      tokens.start();
      tokens.addPostAuthenticationHook(tokenHook);
      threads.startLasting("tokens", this::revalidateOnRenewal);
    }
    threads.startLasting("pools", retired::cutEachInTime);
    timeouts.start(threads);
    sharing.use(threads);
    metrics.gauge(
        FailoverMeter.SHARED_QUEUE,
        () ->
            current().stream()
                .flatMap(NodePool::allShared)
                .mapToInt(SharedConnection::waiting)
                .sum());
    lock.lock();
    try {
      this.threads = threads;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Which process may be used as the master: to be told before the snapshot that it belongs to.
   * Never told, it is whatever answers at the master's address.
   */
  public void use(MasterProcess process) {
    gate.update(process);
  }

  /** Sets the action that applies the current snapshot again, which replaces damaged pools. */
  public void reapplyWith(Runnable action) {
    replacement.start(action);
  }

  /** Sets a check of each new connection to a master. Call it before the first snapshot. */
  public void checkMastersWith(Consumer<Connection> check) {
    gate.checkWith(check);
  }

  /** Keeps retired pools open for longer while a switchover lets their subscriptions move. */
  public void extendGraceWhile(BooleanSupplier switchover) {
    retired.extendGraceWhile(switchover);
  }

  /** Whether nobody connects to the master until there is news of its process. */
  public boolean awaitProcess() {
    return gate.isShut();
  }

  /**
   * Makes the pools that the snapshot asks for and hands the others to the thread that cuts them.
   * Does no I/O.
   *
   * @return the pools by node, without replicas that cannot be reached
   */
  public Map<NodeAddress, NodePool> apply(TopologySnapshot snapshot) {
    lock.lock();
    try {
      if (closed) {
        return Map.of();
      }
      pools.values().stream()
          .filter(p -> p.role() == NodeRole.MASTER)
          .forEach(p -> mastersMost = p.mostConnections());
      Map<NodeAddress, NodePool> next = new HashMap<>();
      for (NodeView node : snapshot.nodes()) {
        if (node.role() == NodeRole.MASTER || node.reachable()) {
          next.put(node.address(), keptOrNew(node));
        }
      }
      pools.values().stream()
          .filter(p -> !next.containsValue(p))
          .forEach(p -> retired.add(p, p.isReachable() && answers(snapshot, p.address())));
      pools = Map.copyOf(next);
      meters.keySet().retainAll(pools.values().stream().map(p -> p.meter().name()).toList());
      return pools;
    } finally {
      lock.unlock();
    }
  }

  private static boolean answers(TopologySnapshot snapshot, NodeAddress node) {
    return snapshot.nodes().stream().anyMatch(n -> n.address().equals(node) && n.reachable());
  }

  private NodePool keptOrNew(NodeView node) {
    NodePool kept = pools.get(node.address());
    if (kept != null && kept.role() == node.role() && !mayHaveMoved(node) && !kept.isDamaged()) {
      kept.seenReachable(node.reachable());
      return kept;
    }
    GenericObjectPoolConfig<Connection> sizes = poolConfig(node);
    int warm = node.role() == NodeRole.MASTER ? warmConnections(sizes) : 0;
    if (node.role() == NodeRole.MASTER) {
      gate = gate.next();
    }
    NodePool made =
        new NodePool(
            node.address(),
            node.role(),
            gate,
            history,
            new LoginHistory(hasLoggedIn),
            ++lastGeneration,
            () -> connections,
            sizes,
            ConsumerPlaces.allowanceOf(config),
            clock,
            meters.computeIfAbsent(poolName(node), this::meter),
            witness,
            timeouts,
            sharing,
            replacement);
    if (warm > 0) {
      WarmUp.start(made, warm, config, threads);
    }
    return made;
  }

  /**
   * If the master's host name has moved, open connections can still lead to the previous process.
   */
  private boolean mayHaveMoved(NodeView node) {
    return node.role() == NodeRole.MASTER
        && gate.isOutdated()
        && !IpText.isIp(node.address().host());
  }

  /** Not more than the last master's pool had: an idle client does not join the rush. */
  private int warmConnections(GenericObjectPoolConfig<Connection> sizes) {
    int most = Math.min(config.warmConnections(), mastersMost);
    int idle = sizes.getMaxIdle() < 0 ? most : Math.min(most, sizes.getMaxIdle());
    int total = sizes.getMaxTotal() < 0 ? idle : Math.min(idle, sizes.getMaxTotal());
    return threads == null || mastersMost < 2 ? 0 : total; // a lone caller connects sooner itself
  }

  /** The same before and after a switch, so that dashboards survive it. */
  private String poolName(NodeView node) {
    return node.role() == NodeRole.MASTER
        ? config.clientName() + "-master"
        : config.clientName() + "-replica-" + node.address();
  }

  private PoolMeter meter(String name) {
    return new PoolMeter(name, metrics::pool, clock);
  }

  private GenericObjectPoolConfig<Connection> poolConfig(NodeView node) {
    GenericObjectPoolConfig<Connection> pool = config.poolConfig().clone();
    pool.setMaxWait(maxWait(node.role()));
    // One stable name per client, node and role, so that dashboards survive a switch.
    String name = config.clientName() + "-" + node.address() + "-" + node.role();
    pool.setJmxNamePrefix(pool.getJmxNamePrefix() + "-" + name.replaceAll("[^A-Za-z0-9.-]", "_"));
    return pool;
  }

  private Duration maxWait(NodeRole role) {
    Duration wait = config.callTimeout();
    if (role == NodeRole.REPLICA && REPLICA_WAIT.compareTo(wait) < 0) {
      wait = REPLICA_WAIT;
    }
    Duration asked = config.poolConfig().getMaxWaitDuration();
    return asked.isNegative() || asked.compareTo(wait) > 0 ? wait : asked;
  }

  /**
   * Takes other time-outs over; for idle connections when they would be lent next. No I/O.
   *
   * @param opened how to connect from now on
   */
  public void configure(ResolvedConfig changed, JedisClientConfig opened) {
    lock.lock();
    try {
      boolean same = opened == connections;
      config = changed;
      timeouts.callTimeout(changed.callTimeout());
      timeouts.checkMillis(changed.checkTimeoutMillis());
      connections = opened;
      pools.values().forEach(p -> p.configure(maxWait(p.role()), !same));
    } finally {
      lock.unlock();
    }
  }

  /** On a thread of its own: the check of an idle connection to a frozen node takes a time-out. */
  private void revalidateOnRenewal() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        current().forEach(this::revalidate); // This comes first, so that a restart repeats it.
        tokenRenewed.acquire();
        tokenRenewed.drainPermits();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void revalidate(NodePool pool) {
    try {
      pool.revalidateIdle();
    } catch (Exception e) {
      log.debug("[{}] re-authentication of idle connections to {}", config.clientName(), pool, e);
    }
  }

  /** Asks the application where the figures of new pools go; may wait for it. */
  public void measure() {
    current().forEach(p -> p.meter().measures());
  }

  /** The pools in use, the master's first. */
  public List<PoolFigures> figures() {
    return current().stream()
        .sorted(Comparator.comparing(NodePool::role).thenComparing(NodePool::address))
        .map(NodePool::figures)
        .toList();
  }

  public Optional<NodePool> master() {
    return current().stream().filter(pool -> pool.role() == NodeRole.MASTER).findAny();
  }

  public TimeoutWatch timeouts() {
    return timeouts;
  }

  public Multiplexing sharing() {
    return sharing;
  }

  /** What there is to say of each node's shared connections, to follow other words. */
  public Map<NodeAddress, String> describeShared() {
    return current().stream()
        .collect(Collectors.toMap(NodePool::address, NodePool::describeShared));
  }

  public Map<NodeAddress, ConsumerLoad> consumerLoads() {
    return current().stream().collect(Collectors.toMap(NodePool::address, NodePool::consumerLoad));
  }

  private List<NodePool> current() {
    lock.lock();
    try {
      return new ArrayList<>(pools.values());
    } finally {
      lock.unlock();
    }
  }

  /** Cuts everything; the token manager is the user's and goes on. */
  @Override
  public void close() {
    Collection<NodePool> last;
    lock.lock();
    try {
      if (closed) {
        return;
      }
      closed = true;
      last = pools.values();
      pools = Map.of();
    } finally {
      lock.unlock();
    }
    AuthXManager tokens = connections.getAuthXManager();
    if (tokens != null) {
      tokens.removePostAuthenticationHook(tokenHook);
    }
    retired.close(last);
  }

  /** Records that the password has worked on a connection outside the pools. */
  public void loginAccepted() {
    hasLoggedIn.set(true);
  }
}
