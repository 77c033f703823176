package io.github.jedisfailover.internal.program.cli.settle;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import io.github.jedisfailover.internal.program.cli.deployment.Collector;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Follows the node that the operator has chosen until it is the master. */
@NullMarked
final class ChosenNode {
  private static final int MAX_LOST_LEADS = 5;
  private static final Duration PROMOTION = Duration.ofSeconds(10);
  private static final long POLL_MILLIS = 100;

  private final MonotonicClock clock = MonotonicClock.SYSTEM;
  private final Collector collector;
  private final List<NodeAddress> known;
  private final NodeFacts chosen;
  private long attemptAt = clock.millis();
  private int lostLeads;

  ChosenNode(Collector collector, List<NodeAddress> known, NodeFacts chosen) {
    this.collector = collector;
    this.known = known;
    this.chosen = chosen;
  }

  /**
   * Returns whether the order should be sent again after this error. A leader loses its term if it
   * stalls for a second or two, as a JVM that has just started does on a busy host. The monitors
   * cannot continue for it until its first record is stored.
   */
  boolean repeatsAfter(String error) {
    if (!error.startsWith(OrderResult.LOST_LEAD)) {
      return SettleRequest.awaitsRetry(error, attemptAt);
    }
    lostLeads++;
    boolean repeats =
        lostLeads <= MAX_LOST_LEADS && SettleChecks.mayRepeat(chosen, collector.look(known));
    attemptAt = clock.millis();
    return repeats;
  }

  /**
   * Waits for the node's own report. If it already is the recorded master, a monitor replies before
   * it has promoted the node.
   *
   * @throws ExitException if the node does not report the role in time
   */
  void awaitMasterRole() {
    long deadline = clock.millis() + PROMOTION.toMillis();
    boolean late;
    do {
      late = clock.millis() > deadline;
      Facts facts = collector.look(known);
      NodeAddress address = Collector.identify(facts, chosen.address());
      if (facts.answering().stream().anyMatch(n -> n.address().equals(address) && n.master())) {
        return;
      }
    } while (!late && DaemonThreads.pause(POLL_MILLIS));
    throw new ExitException(
        Exit.REFUSED,
        "%s was chosen, but does not report that it is a master after %d s. Run status, and check that the server allows SLAVEOF and has not renamed it."
            .formatted(chosen.address(), PROMOTION.toSeconds()));
  }
}
