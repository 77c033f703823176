package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.runtime.TimedWait;
import io.github.jedisfailover.internal.client.execution.durability.Obstacle.Kind;
import io.github.jedisfailover.internal.client.execution.route.Deadline;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.execution.stats.Parking;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.dial.NodeWaiters;
import io.github.jedisfailover.internal.client.routing.RouteTable;
import io.github.jedisfailover.internal.discovery.BuiltInSource;
import io.github.jedisfailover.internal.discovery.BuiltInSource.LeaseDenial;
import io.github.jedisfailover.internal.discovery.single.SingleServerSource;
import io.github.jedisfailover.topology.MasterLease;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.TopologySource;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Decides whether a write would meet its {@link Durability} now. It checks the monitors' lease,
 * which rules out another master, and the number of replicas that must acknowledge. Thread-safe.
 */
@NullMarked
public final class DurabilityGuard {
  /** The polling interval. A lease can return without a change of the topology. */
  private static final long POLL_NANOS = 5_000_000;

  private static final long NO_LEASE = MasterLease.NONE.leftNanos();

  private static final String NOT_FENCED =
      "durability must not be fenced without monitors or Sentinels: the client needs them to rule"
          + " out that another master has been promoted";

  private static final Obstacle LEASE_EXPIRED =
      Obstacle.temporary(
          "too few monitors have responded recently, so this client may be partitioned together with"
              + " a former master");

  private static final Obstacle NO_COPIES =
      new Obstacle(
          Kind.CONFIGURATION,
          "durability 'replicated' requires 'copies' of at least 1 on every monitor, but it is 0."
              + " Set 'copies' on all monitors. Redis Sentinels and 'staticNodes' do not support it");

  private static final Obstacle SINGLE_SERVER =
      new Obstacle(
          Kind.CONFIGURATION,
          "durability 'fenced' and 'replicated' require at least three nodes, but 'nodes' has only one address. List the nodes of a group, or use durability 'async'");

  private static final Obstacle SYNCHRONIZING =
      Obstacle.temporary("the new master's replicas are still synchronizing");

  private final TopologySource source;
  private final MasterLease lease;
  private final Supplier<Durability> configured;
  private final WaitCommand waitCommand;
  private final AtomicReference<LateReplicas> late;

  /**
   * @param configured supplies the current durability setting
   */
  public DurabilityGuard(TopologySource source, Supplier<Durability> configured) {
    this(source, configured, new WaitCommand(), new AtomicReference<>(LateReplicas.NONE));
  }

  private DurabilityGuard(
      TopologySource source,
      Supplier<Durability> configured,
      WaitCommand waitCommand,
      AtomicReference<LateReplicas> late) {
    this.source = source;
    this.lease = source.lease();
    this.configured = configured;
    this.waitCommand = waitCommand;
    this.late = late;
  }

  /** Must be called with each new topology, before calls are routed by it. */
  public void follow(TopologySnapshot snapshot, long nanos) {
    late.updateAndGet(before -> before.after(snapshot, nanos));
  }

  /**
   * Validates the setting when a client starts.
   *
   * @throws IllegalArgumentException if the topology source can never support it
   */
  public void refuseIfImpossible() {
    if (configured.get() == Durability.FENCED
        && lease.leftNanos() == NO_LEASE
        && !(source instanceof SingleServerSource)) {
      throw new IllegalArgumentException(NOT_FENCED);
    }
  }

  /** Returns the guard for a view with its own durability. */
  public DurabilityGuard keeping(Durability own) {
    return new DurabilityGuard(source, () -> own, waitCommand, late);
  }

  /** Returns whether writes must be fenced or replicated. */
  public boolean isAsked() {
    return configured.get() != Durability.ASYNC;
  }

  /** Creates the state for one write, or for several that are sent together. */
  public DurableWrite write(CallScope context, Deadline deadline) {
    return new DurableWrite(this, context, configured.get(), deadline);
  }

  public WaitCommand waitCommand() {
    return waitCommand;
  }

  /** Returns how many replicas must acknowledge a write now. */
  WritePromise promise() {
    return source.writePromise();
  }

  /** Returns the addresses whose acknowledgements the monitors do not count. */
  Set<String> streamReaders() {
    return source instanceof BuiltInSource builtIn ? builtIn.streamReaders() : Set.of();
  }

  /**
   * Returns why a write would not be durable now, or null if it would.
   *
   * @throws IllegalStateException if the source has no leases, so that a write can never be fenced
   */
  @Nullable Obstacle obstacle(CallScope context, Durability durability, Deadline deadline) {
    if (source instanceof SingleServerSource) {
      return SINGLE_SERVER;
    }
    long left = lease.leftNanos();
    if (left == NO_LEASE && durability == Durability.FENCED) {
      throw new IllegalStateException(NOT_FENCED);
    }
    WritePromise now = durability == Durability.REPLICATED ? promise() : null;
    if (now != null && !now.holds()) {
      return now.equals(WritePromise.NONE)
          ? NO_COPIES
          : Obstacle.temporary("the write might not survive a failover because " + now.obstacle());
    }
    if (now != null && awaitsReplicas(context, now.copies(), deadline)) {
      return SYNCHRONIZING;
    }
    boolean leased = left > 0 || left == NO_LEASE;
    return leased || now != null && mayDoWithoutLease(context) ? null : whyNoLease();
  }

  private Obstacle whyNoLease() {
    LeaseDenial denial =
        source instanceof BuiltInSource builtIn ? builtIn.leaseDenial() : LeaseDenial.NONE;
    if (denial.text().isEmpty()) {
      return LEASE_EXPIRED;
    }
    Kind kind = denial.lacksPermission() ? Kind.PERMISSION : Kind.TEMPORARY;
    return new Obstacle(kind, "the master is not protected. " + denial.text());
  }

  /** A call that runs out of time is sent nevertheless, and keeps time for its replicas. */
  private boolean awaitsReplicas(CallScope context, int copies, Deadline deadline) {
    FailoverConfig config = context.config();
    return Objects.requireNonNull(late.get())
            .areAwaited(
                context.topology().current(),
                copies,
                context.clock().nanos(),
                config.callTimeout().toNanos())
        && !context.failsFast()
        && deadline.leftNanos() > 2 * config.shortCopyTimeout().toNanos();
  }

  private boolean mayDoWithoutLease(CallScope context) {
    return !lease.isNeededForReplicatedWrites()
        && context.topology().current().replicas().stream().allMatch(NodeView::reachable);
  }

  /**
   * How many acknowledgements replace the lease (see {@link Acknowledgement}); {@link
   * Integer#MAX_VALUE} if no number does.
   */
  int replicasInsteadOfLease(CallScope context) {
    int replicas = context.topology().current().replicas().size();
    return replicas == 0 || lease.isNeededForReplicatedWrites() ? Integer.MAX_VALUE : replicas;
  }

  /** Whether the lease holds for this master, or the source has no leases. */
  boolean isLeased(NodePool master) {
    // Read it first: once it is the next master's, this pool is retired.
    long left = lease.leftNanos();
    return left == NO_LEASE || left > 0 && !master.isRetired();
  }

  /** Until when this master cannot be replaced after a failure; empty if that is not known. */
  OptionalLong leaseEnd(CallScope context, NodePool master) {
    long now = context.clock().nanos();
    long left = lease.leftNanos();
    return left > 0 && !master.isRetired() ? OptionalLong.of(now + left) : OptionalLong.empty();
  }

  /**
   * Waits until there is no {@link #obstacle} or the deadline has passed, and returns the remaining
   * obstacle, if any.
   *
   * @param callName identifies the call among the waiting ones
   */
  @Nullable Obstacle lastingObstacle(
      CallScope context, Durability durability, Deadline deadline, String callName) {
    return awaitNone(
        context, () -> obstacle(context, durability, deadline), deadline::leftNanos, callName);
  }

  private static @Nullable Obstacle awaitNone(
      CallScope context,
      Supplier<@Nullable Obstacle> obstacles,
      LongSupplier leftNanos,
      String callName) {
    Obstacle obstacle = obstacles.get();
    if (obstacle == null) {
      return null;
    }
    long start = context.clock().nanos();
    try (Parking.Visit parked = context.watch().parking().visit(callName, start)) {
      while (obstacle != null
          && !obstacle.isPermanent()
          && !context.failsFast()
          && !context.closed().getAsBoolean()) {
        long nanos = leftNanos.getAsLong();
        if (nanos <= 0) {
          break;
        }
        parked.waits();
        RouteTable<Lane> table = context.routes().table();
        if (isMasterGone(table)) {
          context.awaitMaster(table, Math.min(nanos, NodeWaiters.LONGEST_SLEEP_NANOS));
        } else {
          context
              .topology()
              .awaitNewerThan(table.version(), Duration.ofNanos(Math.min(nanos, POLL_NANOS)));
        }
        obstacle = obstacles.get();
      }
    }
    return obstacle;
  }

  /**
   * Returns whether the master refuses connections, so that a write need not poll its obstacle.
   * Such a write makes no attempt, so a master that the source cannot reach is probed.
   */
  public static boolean isMasterGone(RouteTable<Lane> table) {
    Lane master = table.master();
    if (master == null) {
      return false;
    }
    NodePool pool = master.pool();
    if (!pool.isReachable() && !pool.waiters().isRefusing()) {
      pool.probe().responds(0);
    }
    return pool.waiters().isRetryFutile();
  }

  /**
   * Checks that the node that has just replied was still the master. A switchover or a pause of
   * this JVM ends the lease too, so the reply waits for the lease or for the next master. After a
   * change of master it counts only if it arrived within the old lease.
   *
   * @param inTime whether the reply arrived within the old lease
   * @return null if the reply counts
   */
  @Nullable UnconfirmedWrite checkLease(
      CallScope context, NodePool master, boolean inTime, Deadline deadline) {
    if (isLeased(master)) {
      return null;
    }
    try {
      Supplier<@Nullable Obstacle> obstacle =
          () -> lease.leftNanos() > 0 || master.isRetired() ? null : LEASE_EXPIRED;
      // After a pause beyond the deadline, the lease still needs time to be renewed.
      TimedWait wait = new TimedWait();
      LongSupplier limit =
          () -> {
            long now = context.clock().nanos();
            return wait.leftNanos(now, now + deadline.leftNanos());
          };
      boolean known = awaitNone(context, obstacle, limit, "lease") == null;
      return known && (inTime || !master.isRetired())
          ? null
          : new UnconfirmedWrite("the master replied, but " + whyNoLease().text(), null);
    } catch (JedisException interrupted) {
      return new UnconfirmedWrite("the master replied, but " + whyNoLease().text(), interrupted);
    }
  }
}
