package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.client.execution.stats.MasterReadCause;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import io.github.jedisfailover.internal.client.routing.ReadCost;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Compares the nodes' offsets for one read, so that a node serves it only if {@link FreshnessRule}
 * and {@link UnreplicatedNeed} permit that. Not thread-safe.
 *
 * <p>A strong read needs a quorum. Any other read comes here only when its master does not respond,
 * and then needs a quorum only for an own write.
 *
 * <pre>
 *                                   QUICK            VARIABLE        EXPENSIVE, BLOCKING
 * The witnesses are queried         with the read    with the read   before it
 *   if one is not known to respond  with the read    before it       before it
 *   if the value may be large       with the read    before it       before it
 * Without enough prompt witnesses   the master       the master is a witness
 *                                   serves
 * </pre>
 */
@NullMarked
final class FreshRead {
  private static final long LONG_PATIENCE_NANOS = MasterSilence.PATIENCE_MILLIS * 1_000_000L;

  /** A witness that has replied within this time is assumed to respond. */
  private static final long RECENT_NANOS = 100_000_000;

  private final Witnesses witnesses;
  private final UnreplicatedNeed unreplicated;
  private final MonotonicClock clock;
  private final ReadCost cost;
  private final boolean strong;
  private WitnessSet set;
  private Reports reports;
  private LongSupplier leftNanos = () -> Long.MAX_VALUE;
  private boolean limited;
  private boolean patient; // Whether all nodes have had their chance without slow witnesses.
  private boolean mayRetryHere;
  private boolean hasRetried;
  private long begunAt;
  private MasterReadCause cause = MasterReadCause.NO_PROOF;

  FreshRead(
      Witnesses witnesses,
      UnreplicatedNeed unreplicated,
      MonotonicClock clock,
      ReadCost cost,
      boolean strong,
      long start) {
    this.witnesses = witnesses;
    this.unreplicated = unreplicated;
    this.clock = clock;
    this.cost = cost;
    this.strong = strong;
    patient = !strong;
    set = witnesses.current();
    reports = new Reports(set, clock, start);
  }

  /**
   * @param binding whether the deadline also shortens the brief waits of an attempt
   */
  void endsAfter(LongSupplier nanos, boolean binding) {
    leftNanos = nanos;
    limited = binding;
  }

  private long atMost(long nanos) {
    return limited ? Math.min(nanos, leftNanos.getAsLong()) : nanos;
  }

  /** Starts again with new reports, because those from before a promotion may never be reached. */
  void restart() {
    set = witnesses.current();
    reports = new Reports(set, clock, clock.nanos());
    unreplicated.forget();
  }

  /** Starts again with slow witnesses too, and returns whether that is new. */
  boolean relax() {
    restart();
    set.members().forEach(Witness::watch);
    boolean first = !patient;
    patient = true;
    return first;
  }

  /** Returns why the last replica was not admitted. */
  MasterReadCause cause() {
    boolean responds =
        set.replicas().stream().anyMatch(replica -> replica.known().failure() == null);
    return responds ? cause : MasterReadCause.NO_REPLICA;
  }

  private int quorum() {
    return strong || unreplicated.awaitsOwnWrite(true) && set.group().mayBeReplaced()
        ? set.group().quorum()
        : 0;
  }

  private boolean isUsable(Witness node, WitnessRule rule, long now, boolean anySpeed) {
    WitnessRule.State state = node.state(rule, now);
    return state == WitnessRule.State.PROMPT || anySpeed && state != WitnessRule.State.FAILED;
  }

  /**
   * Whether an attempt at this replica can succeed. It may wait for the witnesses' reports.
   *
   * @param mayBeLarge whether a second run of a read that is not quick could be costly
   */
  boolean admits(NodeAddress replica, boolean mayBeLarge) {
    if (!hasWitnesses(replica, patient) || !unreplicated.isProvable(set)) {
      return false;
    }
    if (cost != ReadCost.VARIABLE || !ask(replica) && !mayBeLarge) {
      return true;
    }
    cause = MasterReadCause.NO_WITNESS;
    return gather(replica)
        && unreplicated.isMetBy(null, set, LastWriteTimes.NEVER, atMost(LONG_PATIENCE_NANOS));
  }

  /** Whether a replica could serve the read if the master does not respond. */
  boolean mayLeaveMaster() {
    long now = clock.nanos();
    WitnessRule rule = set.rule();
    long usable =
        set.members().stream()
            .filter(member -> isUsable(member, rule, now, true))
            .filter(member -> member.mayCountWithoutMaster(set.group()) || member.isNew(now))
            .count();
    return usable >= quorum() && (unreplicated.endsWithSilence() || unreplicated.isProvable(set));
  }

  private boolean hasWitnesses(NodeAddress replica, boolean anySpeed) {
    Witness own = set.find(replica);
    long now = clock.nanos();
    cause = MasterReadCause.NO_PROOF;
    if (own == null ? strong : !anySpeed && own.lags(now)) {
      return false;
    }
    WitnessRule rule = set.rule();
    boolean quick = cost == ReadCost.QUICK;
    // A read that may be slow waits for a busy replica, whose link fails meanwhile.
    boolean ownUsable =
        own == null || (quick ? isUsable(own, rule, now, anySpeed) : !own.known().isDenied());
    boolean slow = own != null && !ownUsable && own.known().failure() == null;
    if (own != null && !ownUsable) {
      watch(own, rule, now);
    }
    int usable = 0;
    for (Witness member : set.members()) {
      boolean fast = isUsable(member, rule, now, anySpeed || !quick && member == own);
      if (fast && (member.counts(set.group()) || member.isNew(now))) {
        usable++;
      } else {
        slow |= !fast && member.known().failure() == null;
        watch(member, rule, now);
      }
    }
    boolean enough = usable >= quorum() || (!quick || anySpeed) && isMasterUsable();
    if (!enough || strong && !ownUsable) {
      cause = slow ? MasterReadCause.SLOW_WITNESS : MasterReadCause.NO_WITNESS;
      return false;
    }
    return true;
  }

  /** The master's reply time is the reference, so it must be as recent as the member's. */
  private void watch(Witness member, WitnessRule rule, long now) {
    if (member.state(rule, now) == WitnessRule.State.SLOW) {
      witnesses.avoided(member, rule, now);
    }
    Witness master = set.master();
    if (member.known().failure() == null) {
      member.watch();
      if (master != null && master.known().failure() == null && member.counts(set.group())) {
        master.watch();
      }
    }
  }

  private boolean isMasterUsable() {
    Witness master = set.master();
    return master != null && master.known().failure() == null && !unreplicated.isMasterSilent();
  }

  /** Queries the witnesses of a replica, and returns whether one of them may not respond. */
  boolean ask(NodeAddress replica) {
    long now = clock.nanos();
    begunAt = now;
    WitnessRule rule = set.rule();
    int counting = 0;
    boolean doubtful = false;
    for (Witness member : set.members()) {
      boolean own = member.address().equals(replica);
      if (!own && isUsable(member, rule, now, patient && !isMasterPreferredTo(member, rule, now))) {
        doubtful |= !reports.has(member) && member.known().since(now - RECENT_NANOS) == null;
        reports.ask(member);
      } else if (!own && !reports.has(member)) {
        continue;
      }
      counting += member.counts(set.group()) ? 1 : 0;
    }
    for (Witness other : set.others()) {
      if (!other.address().equals(replica)
          && other.serves(now)
          && isUsable(other, rule, now, false)) {
        reports.ask(other);
      }
    }
    unreplicated.ask(set);
    return counting < quorum() && askMaster() || doubtful;
  }

  /** A read does not wait for a silent member that it can do without. */
  private boolean isMasterPreferredTo(Witness member, WitnessRule rule, long now) {
    return member.state(rule, now) == WitnessRule.State.SILENT
        && (quorum() == 0 || isMasterUsable());
  }

  private boolean askMaster() {
    Witness master = set.master();
    if (master == null || !isMasterUsable()) {
      return false;
    }
    reports.ask(master);
    return true;
  }

  /** Waits for the reports, and returns whether they can suffice for this replica. */
  private boolean gather(NodeAddress replica) {
    reports.awaitAll(atMost(patient ? LONG_PATIENCE_NANOS : set.rule().patienceNanos()));
    if (canSuffice(replica) || cost == ReadCost.QUICK && !patient) {
      return canSuffice(replica);
    }
    askMaster();
    return reports.awaitUntil(() -> canSuffice(replica), atMost(LONG_PATIENCE_NANOS));
  }

  private boolean canSuffice(NodeAddress replica) {
    int counting = 0;
    for (Witness member : set.members()) {
      boolean expected = member.address().equals(replica) && member.counts(set.group());
      counting += expected || reports.counts(member) ? 1 : 0;
    }
    Witness master = set.master();
    return counting >= quorum() || master != null && reports.has(master);
  }

  /**
   * Returns whether the replica may serve the read. {@link #ask} must have preceded its report.
   *
   * @param reply the replica's reply to {@code INFO replication}
   * @param hasRun whether the read has followed that report already
   */
  boolean accepts(NodeAddress replica, String runId, @Nullable Object reply, boolean hasRun) {
    long answeredAt = clock.nanos();
    Witness node = set.find(replica);
    Progress own = (node == null ? ReplicationInfo.read(reply) : node.parse(reply)).orElse(null);
    mayRetryHere = false;
    if (own == null) {
      return !strong && !unreplicated.awaitsOwnWrite(true);
    }
    if (node != null) {
      reports.add(node, runId, own);
    }
    gather(replica);
    long ranNanos = answeredAt - begunAt;
    if (hasRun && cost != ReadCost.QUICK && ranNanos > set.rule().patienceNanos()) {
      // A second run would occupy a node again, so it waits until the witness' link has failed.
      reports.awaitUntil(() -> judge(own).isFresh(), leftNanos.getAsLong());
    }
    FreshnessRule.Verdict verdict = judge(own);
    boolean needsMaster =
        verdict == FreshnessRule.Verdict.HAS_ACKNOWLEDGED
            && !unreplicated.isMetBy(own, set, earlierReads(), atMost(LONG_PATIENCE_NANOS));
    long now = clock.nanos();
    if (verdict.isFresh() && !needsMaster) {
      return true;
    }
    if (verdict == FreshnessRule.Verdict.UNPROVEN) {
      cause = MasterReadCause.NO_WITNESS;
      restart();
      return false;
    }
    cause = MasterReadCause.NO_PROOF;
    if (node != null) {
      node.wasBehind(now);
    }
    // The next replica is the better choice only if it has reported a higher offset just as early.
    Witness master = set.master();
    mayRetryHere =
        cost != ReadCost.QUICK
            || needsMaster
            || master != null && reports.has(master)
            || now - answeredAt > ranNanos;
    return false;
  }

  private FreshnessRule.Verdict judge(Progress own) {
    return reports.rule().ofReplica(own, quorum());
  }

  /** Returns when a node that this read has not compared was last known to be ahead. */
  private long earlierReads() {
    long latest = set.shrunkAt();
    for (Witness replica : set.replicas()) {
      latest = reports.has(replica) ? latest : LastWriteTimes.later(latest, replica.servedAt());
    }
    return latest;
  }

  /** Records that the replica has served the read. */
  void servedBy(NodeAddress replica) {
    Witness node = set.find(replica);
    if (node != null) {
      node.served(clock.nanos());
    }
  }

  /** Whether the replica was only behind, and is worth another report within this time. */
  boolean mayCatchUp(long sinceNanos) {
    return mayRetryHere && clock.nanos() - sinceNanos < atMost(set.rule().patienceNanos());
  }

  /** Returns true once if the replica that was just behind should get the next attempt too. */
  boolean retriesHere() {
    boolean retries = mayRetryHere && !hasRetried;
    hasRetried |= retries;
    mayRetryHere = false;
    return retries;
  }

  /** Whether a read at the master must show that the master has not been replaced. */
  boolean masterNeedsWitness() {
    return set.group().masterWitnesses() > 0;
  }

  /** Whether enough members respond or are absent, so that the master can serve. */
  boolean admitsMaster() {
    return new MasterWitnesses(set, reports, clock).areAvailable();
  }

  /** Queries the fastest members as the master's witnesses. */
  void askForMaster() {
    new MasterWitnesses(set, reports, clock).askFastest();
  }

  /** Returns whether the master's reply may be used. */
  boolean acceptsMaster(NodeInfo own) {
    long patience = atMost(set.rule().patienceNanos());
    boolean confirmed = new MasterWitnesses(set, reports, clock).confirm(own, patience, leftNanos);
    if (!confirmed) {
      restart();
    }
    return confirmed;
  }

  void servedByMaster() {
    witnesses.warnIfUnreached(set);
  }
}
