package io.github.jedisfailover.internal.client.pool.connection;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import io.github.jedisfailover.internal.client.routing.DataWrites;
import io.github.jedisfailover.internal.client.routing.SlowReplicaRule;
import io.github.jedisfailover.internal.client.routing.retry.RefusalPeriod;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * What this client has observed of one node: whether it responds, and which role it had when. Every
 * part of the client reports here, and none draws its own conclusions. Elapsed time only starts a
 * probe, and only a failed probe makes the node unresponsive. Thread-safe.
 */
@NullMarked
public final class NodeEvidence {
  /** More frequent updates of the time of the last input would contend for its cache line. */
  private static final long RESOLUTION_NANOS = 250_000;

  private static final long LONG_AGO_NANOS = Long.MAX_VALUE / 4;
  private static final long UNMEASURED = Long.MAX_VALUE;

  private enum Service {
    AVAILABLE,
    PROBED,
    REFUSED
  }

  private record Gap(long from, long until) {}

  private final MonotonicClock clock;
  private final AtomicLong heardAt;
  private final AtomicLong masterAt;
  private final AtomicLong replicaAt;
  private final AtomicLong roundTrip = new AtomicLong(UNMEASURED);
  private final AtomicReference<Service> service = new AtomicReference<>(Service.AVAILABLE);
  private final AtomicInteger expensiveReads = new AtomicInteger();
  private volatile @Nullable Gap lastGap;
  private volatile long unansweredSince;
  private volatile boolean abandoned;
  private volatile long writesStalledSince; // 0 unless writes have only timed out since then.
  private volatile long writeStalledAt;
  private final Map<ServerError, Long> writeErrorAt = new ConcurrentHashMap<>();
  private final AtomicReference<@Nullable RefusalPeriod> refusals = new AtomicReference<>();
  private volatile LongConsumer onExpected = now -> {};

  private final LongPredicate failedProbe =
      now -> {
        expectReply(now);
        return isUnresponsive() && !isBusy();
      };

  public NodeEvidence(MonotonicClock clock) {
    this.clock = clock;
    long never = clock.nanos() - LONG_AGO_NANOS;
    heardAt = new AtomicLong(never);
    masterAt = new AtomicLong(never);
    replicaAt = new AtomicLong(never);
    unansweredSince = never;
  }

  private static long later(long one, long other) {
    return one - other > 0 ? one : other;
  }

  /** Sets the receiver of {@link #expectReply}. */
  public void onExpected(LongConsumer probe) {
    onExpected = probe;
  }

  /** Announces a read that depends on this node, which is probed if it sends nothing. */
  public void expectReply(long now) {
    onExpected.accept(now);
  }

  /** Records input on any connection, which ends a hang. */
  public void heard() {
    long now = clock.nanos();
    long before = heardAt.get();
    if (now - before > RESOLUTION_NANOS) {
      if (now - before > SlowReplicaRule.DELAY_NANOS) {
        lastGap = new Gap(before, now);
      }
      heardAt.accumulateAndGet(now, NodeEvidence::later);
    }
  }

  /** Returns the part of the last noticeable gap in the node's input that followed this time. */
  public long silentNanosSince(long start) {
    Gap gap = lastGap;
    return gap == null ? 0 : Math.max(0, gap.until - later(gap.from, start));
  }

  public long heardAt() {
    return heardAt.get();
  }

  /** Records a reply that is no error, which ends a refusal. */
  public void served() {
    if (service.get() != Service.AVAILABLE) {
      service.set(Service.AVAILABLE);
    }
    ranCommand();
  }

  /** Records that the node has run a command, so that an abandoned read has ended. */
  public void ranCommand() {
    if (abandoned) {
      abandoned = false;
    }
  }

  /** Records the start of a probe. A call that is served from now on overrules its refusal. */
  public void probeBegins() {
    service.compareAndSet(Service.AVAILABLE, Service.PROBED);
  }

  /** Records that the probe could not connect, or that the node cannot run commands. */
  public void probeRefused() {
    service.compareAndSet(Service.PROBED, Service.REFUSED);
  }

  /** Records that the probe has had no reply since this time. Later input overrules it. */
  public void probeUnanswered(long since) {
    unansweredSince = since;
  }

  public boolean isUnresponsive() {
    return unansweredSince - heardAt.get() > 0 || service.get() == Service.REFUSED;
  }

  /**
   * Returns the test whether a waiting read should leave the node. It also has a silent node
   * probed.
   */
  public LongPredicate hasFailedProbe() {
    return failedProbe;
  }

  /** Records how long a request took. */
  public void measured(long nanos) {
    if (nanos < roundTrip.get()) {
      roundTrip.accumulateAndGet(nanos, Math::min);
    }
  }

  /** Returns the fastest round trip, or 0 until one is measured. */
  public long roundTripNanos() {
    long fastest = roundTrip.get();
    return fastest == UNMEASURED ? 0 : fastest;
  }

  /** Adds the fastest round trip to a timeout. Returns {@code otherwise} until one is measured. */
  public int plusRoundTrip(int millis, int otherwise) {
    long fastest = roundTrip.get();
    return fastest == UNMEASURED ? otherwise : millis + (int) (fastest / 1_000_000);
  }

  /** Runs a read that may keep the node from responding to any other request. */
  public <T extends @Nullable Object> T whileBusy(Supplier<T> read) {
    if (isUnresponsive()) {
      return read.get();
    }
    expensiveReads.incrementAndGet();
    try {
      return read.get();
    } catch (JedisConnectionException e) {
      abandoned = true;
      throw e;
    } finally {
      expensiveReads.decrementAndGet();
    }
  }

  /** Returns whether a caller waits for a read that explains the node's silence. */
  public boolean isBusy() {
    return expensiveReads.get() > 0;
  }

  /** Returns whether such a read has timed out, and the node has served nothing since. */
  public boolean hasAbandonedRead() {
    return abandoned;
  }

  /** Records the role in a reply that has just arrived, to a request sent after {@code askedAt}. */
  public void sawRole(boolean master, long askedAt) {
    if (master) {
      masterAt.accumulateAndGet(askedAt, NodeEvidence::later);
    } else {
      sawReplica();
    }
  }

  private void sawReplica() {
    replicaAt.accumulateAndGet(clock.nanos(), NodeEvidence::later);
    writeStalled(); // In the last phase of a FAILOVER, calls time out without sending their writes.
  }

  /** Records an error reply. A script can imitate {@code READONLY}, which costs one role check. */
  public void sawError(JedisDataException error) {
    ServerError kind = ServerError.of(error);
    if (ServerError.mentionsDemotion(error.getMessage())) {
      sawReplica();
    } else if (kind == ServerError.NOREPLICAS
        || kind == ServerError.OOM
        || kind == ServerError.MISCONF) {
      writeErrorAt.put(kind, clock.nanos());
    }
    if (ServerError.mentionsMissingReplicas(error.getMessage())) {
      sawMissingReplicas();
    }
  }

  /**
   * Records that the node refuses writes because of {@code min-replicas-to-write}.
   *
   * @return whether it has done so for too long for another retry
   */
  public boolean sawMissingReplicas() {
    long now = clock.nanos();
    RefusalPeriod period = refusals.updateAndGet(before -> RefusalPeriod.including(before, now));
    return period != null && period.isLasting(now);
  }

  /** Returns whether this error continues a refusal of writes that is not worth a retry. */
  public boolean isLastingRefusal(@Nullable Throwable error) {
    RefusalPeriod period = refusals.get();
    return period != null
        && period.isLasting(clock.nanos())
        && error instanceof JedisDataException
        && ServerError.mentionsMissingReplicas(error.getMessage());
  }

  /** Records that the node has accepted a command that needs {@code min-replicas-to-write}. */
  public void acceptedWrite() {
    if (refusals.get() != null) {
      refusals.set(null);
    }
  }

  /** Returns the errors with which the node has rejected the writes of calls this recently. */
  public Set<ServerError> writeErrorsWithin(long nanos) {
    return writeErrorAt.entrySet().stream()
        .filter(seen -> clock.nanos() - seen.getValue() < nanos)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Records that a command has had no reply in time. */
  public void timedOut(CommandArguments command) {
    if (isWrite(command)) {
      writeStalled();
    }
  }

  /** Records that a write has had no reply for a whole socket timeout. */
  public void writeStalled() {
    long now = clock.nanos();
    writeStalledAt = now;
    if (writesStalledSince == 0) {
      writesStalledSince = now == 0 ? -1 : now;
    }
  }

  /** Records a successful command. Unless writes have failed, this reads only two fields. */
  public void succeeded(CommandArguments command) {
    // A script that does not write also runs during a pause, and without replicas.
    if ((writesStalledSince != 0 || refusals.get() != null)
        && isWrite(command)
        && !CommandTraits.has(command, Trait.SCRIPT)) {
      endWriteStall();
      if (!CommandTraits.has(command, Trait.PUBLISHES)) {
        acceptedWrite();
      }
    }
  }

  /** A blocking command can time out without a pause, and can return during one. */
  private static boolean isWrite(CommandArguments command) {
    return !command.isBlocking()
        && !CommandTraits.has(command, Trait.BLOCKING_POP)
        && (DataWrites.contain(command) || CommandTraits.has(command, Trait.PUBLISHES));
  }

  public void endWriteStall() {
    writesStalledSince = 0;
  }

  /** Returns for how long writes have only timed out, or 0. */
  public long writesStalledNanos() {
    long since = writesStalledSince;
    return since == 0 ? 0 : clock.nanos() - since;
  }

  /** Returns whether a write has timed out this recently, and none has succeeded since. */
  public boolean writeStalledWithin(long nanos) {
    return writesStalledSince != 0 && clock.nanos() - writeStalledAt < nanos;
  }

  /** Returns whether the node was seen as a replica, and not as a master since. */
  public boolean isDemoted() {
    return replicaAt.get() - masterAt.get() > 0;
  }

  /** Returns whether the node was the master at this time or later, and is not demoted. */
  public boolean wasMasterSince(long nanos) {
    return masterAt.get() - nanos >= 0 && !isDemoted();
  }
}
