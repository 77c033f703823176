package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.offsets.CatchUp;
import io.github.jedisfailover.internal.client.execution.offsets.NodeOffset;
import io.github.jedisfailover.internal.client.execution.offsets.OffsetLink;
import io.github.jedisfailover.internal.client.execution.offsets.ReplicaOffsets;
import io.github.jedisfailover.internal.client.execution.offsets.WitnessGroup;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the strong reads of one client know about one node. Thread-safe. */
@NullMarked
final class Witness {
  /** A replica that reads have only found behind for this long stops serving them. */
  private static final long LAGGING_NANOS = 20_000_000;

  /** After this time, a read tries such a replica again. */
  private static final long TRIAL_NANOS = 100_000_000;

  /** A node that reads avoid is still queried this often, so that they notice its recovery. */
  private static final long RECOVERY_NANOS = 20_000_000;

  /** After this time, the periodic query of the master's offset covers a node's last read. */
  private static final long SERVING_NANOS = 2_000_000_000L;

  private static final long SLOW_GAP_NANOS = 500_000_000;

  /** A new process that keeps up counts within this time. */
  private static final long CATCH_UP_NANOS = 500_000_000;

  private static final long MASTER_PATIENCE_NANOS = MasterSilence.PATIENCE_MILLIS * 1_000_000L;

  private final NodeAddress address;
  private final MonotonicClock clock;
  private final ReplicaOffsets offsets;
  private final AtomicLong servedAt = new AtomicLong();
  private volatile long behindSince = LastWriteTimes.NEVER;
  private volatile long behindAt;
  private volatile long slowSince = LastWriteTimes.NEVER;
  private volatile long slowAt;
  private volatile @Nullable Parsed parsed;
  private volatile boolean reached; // It outlasts the link, which ends with the node's listing.

  private record Parsed(@Nullable Object reply, Optional<Progress> progress) {}

  Witness(NodeAddress address, ReplicaOffsets offsets, MonotonicClock clock) {
    this.clock = clock;
    this.address = address;
    this.offsets = offsets;
  }

  NodeAddress address() {
    return address;
  }

  NodeOffset known() {
    NodeOffset known = offsets.of(address);
    if (!reached && known.reading() != null) {
      reached = true;
    }
    return known;
  }

  long typicalNanos() {
    OffsetLink link = offsets.link(address);
    return link == null ? 0 : link.typicalNanos();
  }

  WitnessRule.State state(WitnessRule rule, long now) {
    OffsetLink link = offsets.link(address);
    return link == null
        ? WitnessRule.State.FAILED
        : rule.of(known().failure() != null, link.silentNanos(now), link.typicalNanos());
  }

  /** Parses a reply to {@code INFO replication} only once for all reads of its batch. */
  Optional<Progress> parse(@Nullable Object reply) {
    Parsed known = parsed;
    if (known != null && known.reply() == reply) {
      return known.progress();
    }
    Optional<Progress> progress = ReplicationInfo.read(reply);
    parsed = new Parsed(reply, progress);
    return progress;
  }

  /** See {@link OffsetLink#report}. */
  CompletableFuture<NodeOffset> report(long since) {
    OffsetLink link = offsets.link(address);
    return link == null ? CompletableFuture.completedFuture(known()) : link.report(since);
  }

  /** Queries the node at a low rate. A failed one gets a new connection sooner. */
  void watch() {
    OffsetLink link = offsets.link(address);
    if (link != null) {
      link.askAfter(RECOVERY_NANOS);
    }
  }

  /** Whether this process has every write that the node has acknowledged. */
  boolean counts(String runId, WitnessGroup group) {
    return isCaughtUp(runId, group) || isPresumable(runId, group) && isMasterLost(group);
  }

  private boolean isCaughtUp(String runId, WitnessGroup group) {
    OffsetLink link = offsets.link(address);
    return group.caughtUp().contains(runId) || link != null && link.catchUp().counts(runId);
  }

  /**
   * A client without a record can compare no process once it has lost the master. It trusts those
   * that it finds, because only a third fault could then make a read stale.
   */
  private boolean isPresumable(String runId, WitnessGroup group) {
    OffsetLink link = offsets.link(address);
    CatchUp process = link == null ? null : link.catchUp();
    return process != null
        && group.caughtUp().isEmpty()
        && process.first()
        && process.runId().equals(runId);
  }

  private boolean isMasterLost(WitnessGroup group) {
    OffsetLink master = offsets.link(group.master());
    return master == null
        || master.state().failure() != null
        || master.silentNanos(clock.nanos()) > MASTER_PATIENCE_NANOS;
  }

  /** Whether its next report can be expected to count. */
  boolean counts(WitnessGroup group) {
    NodeOffset.Reading reading = known().reading();
    return reading != null && reading.asWitness().hasPosition() && counts(reading.runId(), group);
  }

  /** Whether its next report may count once the master does not respond, as its first one may. */
  boolean mayCountWithoutMaster(WitnessGroup group) {
    NodeOffset.Reading reading = known().reading();
    return reading == null
        || reading.asWitness().hasPosition()
            && (isCaughtUp(reading.runId(), group) || isPresumable(reading.runId(), group));
  }

  /** Whether the client has not had the time to compare this process with the master. */
  boolean isNew(long now) {
    OffsetLink link = offsets.link(address);
    NodeOffset known = known();
    return link != null
        && (known.reading() == null
            ? known.isReached(now)
            : !link.catchUp().done() && now - link.catchUp().seenAt() < CATCH_UP_NANOS);
  }

  /** Whether this client has never read its offset, and does not expect to. */
  boolean isUnreached(long now) {
    return !known().isReached(now) && !reached;
  }

  /**
   * Whether the node is stopped, or this client cannot learn anything from it.
   *
   * @param excusesUnreached whether that includes a node that it has never reached
   */
  boolean isAbsent(long now, boolean excusesUnreached) {
    NodeOffset known = known();
    return known.refuses(now) || known.isDenied() || excusesUnreached && isUnreached(now);
  }

  void served(long now) {
    servedAt.accumulateAndGet(LastWriteTimes.recordable(now), LastWriteTimes::later);
    if (behindSince != LastWriteTimes.NEVER) {
      behindSince = LastWriteTimes.NEVER;
    }
  }

  /** Returns when its last read ended, which may have shown more than the other nodes have. */
  long servedAt() {
    return servedAt.get();
  }

  /** Whether reads use it, so that others must compare their nodes with it. */
  boolean serves(long now) {
    long last = servedAt.get();
    return last != LastWriteTimes.NEVER && now - last < SERVING_NANOS;
  }

  void wasBehind(long now) {
    behindAt = now;
    if (behindSince == LastWriteTimes.NEVER) {
      behindSince = LastWriteTimes.recordable(now);
    }
  }

  /** Records that a read has avoided it as slow, and returns for how long reads have done so. */
  long wasSlow(long now) {
    if (slowSince == LastWriteTimes.NEVER || now - slowAt > SLOW_GAP_NANOS) {
      slowSince = LastWriteTimes.recordable(now);
    }
    slowAt = now;
    return now - slowSince;
  }

  boolean lags(long now) {
    long since = behindSince;
    return since != LastWriteTimes.NEVER
        && behindAt - since > LAGGING_NANOS
        && now - behindAt < TRIAL_NANOS;
  }
}
