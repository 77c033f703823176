package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Texts;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;

/**
 * Changes the master of a group, as {@code sentinelResetMasterAndChangeAddress}. Unlike Sentinel it
 * keeps the links and the last INFO of the other replicas, so that clients continue to read.
 */
@NullMarked
public final class MasterSwitch {
  private MasterSwitch() {}

  /** The caller has set the configuration epoch, and stores the new state. */
  public static void to(CoreState s, Group g, NodeAddress to) {
    String reason = MasterDownReason.ofReplaced(s, g);
    boolean planned = g.promotionSeen() && g.failover().handover() != null;
    WatchedNode old = g.master();
    NodeAddress from = old.address();
    s.warn(g, "+switch-master", g.name() + " " + Texts.hostPort(from) + " " + Texts.hostPort(to));
    WatchedNode next = s.watch(g, to);
    if (g.configEpoch() == 0) {
      // No election has replaced it: this monitor only took it for the master at startup.
      g.record(GroupRecord.NONE);
      old.leave();
    } else if (!g.promotionSeen()) {
      g.record(g.record().replaceMaster(from, to, electedProcess(g, next)));
    } else if (next != g.failover().promoted()) {
      g.record(g.record().replaceMaster(g.currentMaster(), to, electedProcess(g, next)));
    }
    FailoverEnd.adopt(s, g, to);
    // Clients must not wait for a frozen node. This monitor may be about to mark it down, and a
    // planned switchover pauses a master for less than this limit.
    long limit = g.settings.downAfterMillis() * 3 / 4;
    g.nodes().forEach(n -> n.link.rememberSilence(s.now, limit));
    g.switchMaster(next, reason, s.now);
    if (planned) {
      g.term().beganWithSwitchover();
    }
    old.process().forgetInfo();
    g.nodes().forEach(s::askInfo);
    g.replicas.values().forEach(r -> s.notice(g, "+slave", Texts.node(g, r)));
  }

  /**
   * A recorded process that still runs was there before the election, so it is the elected one. Any
   * other process may have started afterwards, and the other monitors are asked about it.
   */
  private static String electedProcess(Group g, WatchedNode next) {
    return g.record().has(next.runId(), GroupRecord.Role.REPLICA) ? next.runId() : "";
  }
}
