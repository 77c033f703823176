package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.client.execution.offsets.NodeOffset;
import io.github.jedisfailover.internal.client.lag.Progress;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Lets the members show for one read that the master has not been replaced. Not thread-safe. */
@NullMarked
record MasterWitnesses(WitnessSet set, Reports reports, MonotonicClock clock) {

  /** Whether enough members respond, or all others are absent. */
  boolean areAvailable() {
    long now = clock.nanos();
    int responding = 0;
    boolean othersAbsent = true;
    for (Witness member : set.members()) {
      boolean responds = member.known().failure() == null;
      responding += responds ? 1 : 0;
      othersAbsent &=
          responds || member.isAbsent(now, false) || member.isUnreached(now) && excusesUnreached();
    }
    return responding >= set.group().masterWitnesses() || othersAbsent;
  }

  private boolean excusesUnreached() {
    Witness master = set.master();
    NodeOffset.Reading latest = master == null ? null : master.known().reading();
    return latest == null || excusesUnreached(latest.info());
  }

  /**
   * A client that has never reached a replica may be behind a firewall, or may have started in a
   * partition with a replaced master. Only in the first case do replicas keep reporting to the
   * master.
   */
  private boolean excusesUnreached(NodeInfo master) {
    long reporting =
        master.replicas().stream()
            .filter(replica -> "online".equals(replica.state()) && replica.lagSeconds() <= 1)
            .count();
    return reporting >= set.group().masterWitnesses();
  }

  /** Queries as many of the fastest members as are needed. Never blocks. */
  void askFastest() {
    long now = clock.nanos();
    WitnessRule rule = set.rule();
    set.members().stream()
        .map(member -> Map.entry(member, expectedNanos(member, rule, now)))
        .sorted(Map.Entry.comparingByValue())
        .limit(set.group().masterWitnesses())
        .forEach(ranked -> askUnlessFailed(ranked.getKey()));
  }

  private long expectedNanos(Witness member, WitnessRule rule, long now) {
    boolean late = member.state(rule, now).compareTo(WitnessRule.State.SILENT) >= 0;
    return late || !member.counts(set.group()) ? Long.MAX_VALUE : member.typicalNanos();
  }

  private void askUnlessFailed(Witness member) {
    if (member.known().failure() == null) {
      reports.ask(member);
    }
  }

  /**
   * Waits for the fastest members, and then for all. No other node could serve the read without
   * them, so it waits until their links fail.
   *
   * @param info the master's report
   */
  boolean confirm(NodeInfo info, long patienceNanos, LongSupplier leftNanos) {
    Progress own = Progress.of(info).orElse(null);
    if (own == null || own.kind() != Progress.Kind.MASTER) {
      return false;
    }
    long now = clock.nanos();
    boolean excused =
        set.members().stream().anyMatch(member -> member.isUnreached(now))
            && excusesUnreached(info);
    BooleanSupplier current = () -> reports.rule(excused).ofMaster(own).isFresh();
    if (reports.awaitUntil(current, patienceNanos)) {
      return true;
    }
    set.members().forEach(this::askUnlessFailed);
    return reports.awaitUntil(current, leftNanos.getAsLong());
  }
}
