package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Records what the clients of one master in this JVM have written and seen there. Each event
 * belongs to one kind, which decides how a read can prove that a replica has it. Thread-safe.
 */
@NullMarked
final class MasterEvents {
  /** The writes that wait for replicas. */
  final LastWriteTimes replicated = new LastWriteTimes();

  /** The writes that have returned without a replica. */
  final LastWriteTimes alone = new LastWriteTimes();

  /** Messages, writes that have thrown, and other commands that only the master runs. */
  final LastWriteTimes observed = new LastWriteTimes();

  /** The reads at the master, which only strong consistency orders. */
  final LastWriteTimes reads = new LastWriteTimes();

  private final AtomicLong replicatedUntil = new AtomicLong();
  private final AtomicLong lastPublished = new AtomicLong();
  private final AtomicLong lastUntracked = new AtomicLong();
  private volatile @Nullable NodeAddress latestMaster;

  private static void raise(AtomicLong time, long nanos) {
    time.accumulateAndGet(LastWriteTimes.recordable(nanos), LastWriteTimes::later);
  }

  /** Records that replicas have acknowledged all that the master had at this time. */
  void replicatedUntil(long nanos) {
    raise(replicatedUntil, nanos);
  }

  /** Returns the time of an event, or {@code NEVER} if a later write has replicated it. */
  long unlessReplicated(long nanos) {
    long until = replicatedUntil.get();
    return LastWriteTimes.later(nanos, until) == nanos ? nanos : LastWriteTimes.NEVER;
  }

  /** Records a Pub/Sub message, which unlike a job or a lock may come from a replica. */
  void publishedMessageReceived(long nanos) {
    raise(lastPublished, nanos);
    observed.messageReceived(nanos);
  }

  /** Records the end of a write for which Redis sends no invalidations. */
  void changedUntracked(long nanos) {
    raise(lastUntracked, nanos);
  }

  /** Records that one of the clients has switched to this master. */
  void switchedTo(NodeAddress master) {
    latestMaster = master;
  }

  @Nullable NodeAddress latestMaster() {
    return latestMaster;
  }

  long lastMessage() {
    return LastWriteTimes.later(replicated.lastMessage(), observed.lastMessage());
  }

  long lastPublished() {
    return lastPublished.get();
  }

  long lastUntracked() {
    return lastUntracked.get();
  }

  /** Merges in the events that another client of the same master has recorded. */
  void add(MasterEvents other) {
    replicated.add(other.replicated);
    alone.add(other.alone);
    observed.add(other.observed);
    reads.add(other.reads);
    lastPublished.accumulateAndGet(other.lastPublished.get(), LastWriteTimes::later);
    lastUntracked.accumulateAndGet(other.lastUntracked.get(), LastWriteTimes::later);
  }
}
