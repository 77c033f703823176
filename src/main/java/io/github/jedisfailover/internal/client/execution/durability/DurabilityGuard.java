package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.internal.client.execution.route.Deadline;
import io.github.jedisfailover.internal.client.execution.stats.Parking;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.topology.MasterLease;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySource;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Knows whether what a master confirms now will last as its {@link Durability} says: whether nobody
 * else can be the master, and how many copies it takes. Thread-safe.
 */
@NullMarked
public final class DurabilityGuard {
  /** What a write waits for may come without news of the topology. */
  private static final Duration PACE = Duration.ofMillis(5);

  private static final long NO_LEASE = MasterLease.NONE.leftNanos();

  private static final String NOT_FENCED =
      "durability must not be fenced without monitors or Sentinels: the client needs them to rule"
          + " out that another master has been promoted";

  private static final String CUT_OFF =
      "too few monitors have responded recently, so this client may be partitioned together with"
          + " a former master";

  private static final String NO_COPIES =
      "durability 'replicated' requires 'copies' of at least 1 on every monitor, but it is not set."
          + " Set 'copies' on all monitors. Redis Sentinels and 'staticNodes' do not support it";

  private final TopologySource source;
  private final MasterLease lease;
  private final Supplier<Durability> asked;
  private final WaitCommand copies;

  /**
   * @param asked what is in force now
   */
  public DurabilityGuard(TopologySource source, Supplier<Durability> asked) {
    this(source, asked, new WaitCommand());
  }

  private DurabilityGuard(TopologySource source, Supplier<Durability> asked, WaitCommand copies) {
    this.source = source;
    this.lease = source.lease();
    this.asked = asked;
    this.copies = copies;
  }

  /**
   * For a client that starts.
   *
   * @throws IllegalArgumentException if it asks for what its source can never tell
   */
  public void refuseIfImpossible() {
    if (asked.get() == Durability.FENCED && lease.leftNanos() == NO_LEASE) {
      throw new IllegalArgumentException(NOT_FENCED);
    }
  }

  /** For the calls of a view. */
  public DurabilityGuard keeping(Durability own) {
    return new DurabilityGuard(source, () -> own, copies);
  }

  /** Whether writes are promised anything. */
  public boolean isAsked() {
    return asked.get() != Durability.ASYNC;
  }

  /** For one write, or for those that travel together. */
  public DurableWrite write(CallScope context, Deadline deadline) {
    return new DurableWrite(this, context, asked.get(), deadline);
  }

  public WaitCommand copies() {
    return copies;
  }

  /** How many copies a write needs now. */
  WritePromise promise() {
    return source.writePromise();
  }

  /**
   * Why what is written now might not last; {@code null} if it would.
   *
   * @throws IllegalStateException if that will never be known
   */
  String obstacle(CallScope context, Durability promised) {
    long left = lease.leftNanos();
    if (left == NO_LEASE && promised == Durability.FENCED) {
      throw new IllegalStateException(NOT_FENCED);
    }
    WritePromise now = promised == Durability.REPLICATED ? promise() : null;
    if (now != null && !now.holds()) {
      return now.equals(WritePromise.NONE)
          ? NO_COPIES
          : "the write might not survive a failover because " + now.obstacle();
    }
    boolean leased = left > 0 || left == NO_LEASE;
    return leased || now != null && mayDoWithoutLease(context) ? null : CUT_OFF;
  }

  /** Whether this {@link #obstacle} remains until the configuration is changed. */
  public static boolean isPermanent(String obstacle) {
    return NO_COPIES.equals(obstacle);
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
    long left = lease.leftNanos(); // first: once it is the next master's, this one is retired
    return left == NO_LEASE || left > 0 && !master.isRetired();
  }

  /** Until when this master cannot be replaced after a failure; empty if that is not known. */
  OptionalLong leaseEnd(CallScope context, NodePool master) {
    long now = context.clock().nanos();
    long left = lease.leftNanos();
    return left > 0 && !master.isRetired() ? OptionalLong.of(now + left) : OptionalLong.empty();
  }

  /**
   * As {@link #obstacle}, once it is gone or the time is over.
   *
   * @param what name of the call for people
   */
  String lastingObstacle(CallScope context, Durability promised, Deadline deadline, String what) {
    return awaitNone(context, () -> obstacle(context, promised), deadline, what);
  }

  private static String awaitNone(
      CallScope context, Supplier<String> obstacles, Deadline deadline, String what) {
    String obstacle = obstacles.get();
    if (obstacle == null) {
      return null;
    }
    long start = context.clock().nanos();
    try (Parking.Visit parked = context.watch().parking().visit(what, start)) {
      while (obstacle != null
          && !isPermanent(obstacle)
          && !deadline.hasPassed()
          && !context.failsFast()
          && !context.closed().getAsBoolean()) {
        parked.waits();
        context.topology().awaitNewerThan(context.routes().table().version(), PACE);
        obstacle = obstacles.get();
      }
    }
    return obstacle;
  }

  /**
   * Whether the node that has just answered may be a master that was replaced. A switchover or a
   * pause of this JVM ends the lease too, so a reply waits for the lease or for the next master.
   * With another master it counts only if it came within the old lease.
   *
   * @param inTime whether it did
   */
  UnconfirmedWrite doubtOf(CallScope context, NodePool master, boolean inTime, Deadline deadline) {
    if (isLeased(master)) {
      return null;
    }
    try {
      Supplier<String> obstacle =
          () -> lease.leftNanos() > 0 || master.isRetired() ? null : CUT_OFF;
      boolean known = awaitNone(context, obstacle, deadline, "lease") == null;
      return known && (inTime || !master.isRetired())
          ? null
          : new UnconfirmedWrite("the master replied, but " + CUT_OFF, null);
    } catch (JedisException interrupted) {
      return new UnconfirmedWrite("the master replied, but " + CUT_OFF, interrupted);
    }
  }
}
