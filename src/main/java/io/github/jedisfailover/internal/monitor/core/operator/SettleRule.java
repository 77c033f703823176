package io.github.jedisfailover.internal.monitor.core.operator;

import io.github.jedisfailover.internal.monitor.core.failover.FailoverFlow;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.quorum.Election;
import io.github.jedisfailover.internal.monitor.core.quorum.HelloRule;
import io.github.jedisfailover.internal.monitor.core.safety.MasterRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.FailoverAttempt;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Executes {@code SENTINEL SETTLE}: an operator chooses the master where the monitors cannot, for
 * example without a majority or after restoring a backup. No election is held and no offset is
 * compared. The new configuration has an epoch that shows this, and all monitors follow it.
 */
@NullMarked
public final class SettleRule {
  private final CoreState s;
  private final Election election;
  private final FailoverFlow flow;
  private final HelloRule hellos;
  private final MasterRule masters;

  public SettleRule(
      CoreState state, Election election, FailoverFlow flow, HelloRule hellos, MasterRule masters) {
    this.s = state;
    this.election = election;
    this.flow = flow;
    this.hellos = hellos;
    this.masters = masters;
  }

  /**
   * @return why the command is rejected; empty if it was executed or has begun
   */
  Optional<String> settle(Group g, NodeAddress address, long ticket) {
    NodeAddress known = g.known(s.names, address);
    WatchedNode node = s.watch(g, known);
    // With a failed master, a switchover waits for the missing replicas like any failover.
    boolean switchover =
        g.failover().trigger == FailoverAttempt.Trigger.SWITCHOVER && !g.master().sDown();
    if (switchover || g.failingOver() && !flow.isRevocable(g)) {
      return Optional.of("INPROG Failover already in progress");
    } else if (!node.link.up() || !node.isKnownProcess()) {
      return Optional.of("INPROG " + known + " has not answered this monitor yet");
    } else if (node.loads() || node.info().syncing()) {
      return Optional.of("NOGOODSLAVE " + known + " is still loading or synchronizing its data");
    } else if (s.tilt && node == g.master() && !node.reportsMaster()) {
      return Optional.of("INPROG this monitor is in TILT mode after a pause, and promotes no node");
    }
    s.logWarning(g, "An operator has chosen " + known + " as the master");
    flow.giveUp(g);
    election.leap(g);
    if (node == g.master()) {
      keep(g);
      s.act(new CoreAction.AnswerOperator(ticket, new OrderResult.Done()));
    } else {
      flow.lead(g, node);
      g.failover().answerWhenEnded(ticket);
    }
    return Optional.empty();
  }

  private void keep(Group g) {
    election.voteForUs(g);
    g.renew(s.currentEpoch);
    g.term().confirm();
    masters.accept(g);
    if (!g.master().reportsMaster()) {
      s.act(new CoreAction.MakeMaster(g.master().target, s.dismisses(g.master())));
    }
    hellos.sayNow(g);
  }
}
