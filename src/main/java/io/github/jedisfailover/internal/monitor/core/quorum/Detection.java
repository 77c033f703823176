package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction.CalledDown.Evidence;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.MasterTerm;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.internal.monitor.core.state.Texts;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import java.util.stream.Stream;

/** Who is down: subjectively (this monitor's own view) and objectively (a quorum's view). */
public final class Detection {
  private final CoreState s;

  public Detection(CoreState state) {
    this.s = state;
  }

  /** As {@code sentinelCheckSubjectivelyDown}, for every instance of the group. */
  public void checkNodes(Group g) {
    checkMaster(g);
    for (WatchedNode r : g.replicas.values()) {
      mark(g, r, r.link.silence(s.now) > g.settings.downAfterMillis());
    }
  }

  private void checkMaster(Group g) {
    WatchedNode m = g.master();
    long downAfter = g.settings.downAfterMillis();
    boolean claimsReplica =
        !m.reportsMaster()
            && s.now - m.progress().roleSince() > downAfter + 2 * s.period(Period.INFO);
    boolean loadsTooLong = g.masterLoadsTooLong(s.now);
    boolean unfit = claimsReplica && !s.departures.adoption(); // Else row 9 decides about it.
    g.term()
        .observe(
            FailureRule.observe(s, g).isSilent(),
            unfit || loadsTooLong || refusesWritesThatAnotherWouldTake(g));
    boolean replaced = g.promotionSeen() && g.term().isGone(); // The table no longer decides.
    mark(
        g,
        m,
        g.term().isDown()
            || g.term().hasFailed()
            || g.term().hasMoved()
            || claimsReplica
            || replaced);
  }

  /** All that it has taken was copied by then, so nothing is lost. */
  private boolean refusesWritesThatAnotherWouldTake(Group g) {
    WatchedNode m = g.master();
    return s.departures.fullDisk()
        && !m.link.takesWrites()
        && s.now - m.link.refusesWritesSince() > g.settings.downAfterMillis()
        && Stream.concat(g.linkedReplicas(), detachedByFailover(g))
            // The disks of all nodes often fill at about the same time.
            .filter(
                r -> r.infoAt() - m.link.refusesWritesSince() > g.settings.downAfterMillis() / 2)
            .anyMatch(Detection::wouldTakeWrites);
  }

  /** With {@code copies}, a failover detaches the replicas before it promotes one. */
  private static Stream<WatchedNode> detachedByFailover(Group g) {
    return g.replicas.values().stream()
        .filter(r -> g.countsCopies() && r.member() && r.usable() && r.info() != null)
        .filter(WatchedNode::isDetached);
  }

  private static boolean wouldTakeWrites(WatchedNode r) {
    return r.takesWritesAsMaster() && !r.info().syncing() && r.info().priority() != 0 && r.obeys();
  }

  private void mark(Group g, WatchedNode node, boolean down) {
    if (node.sDown() == down) {
      return;
    }

    if (node.aliasOf() == null) {
      s.warn(g, down ? "+sdown" : "-sdown", Texts.node(g, node));
    }
    if (down) {
      node.progress().markDown(s.now);
    } else {
      node.progress().markUp();
    }
    if (node == g.master() && down) {
      // The offsets decide who is promoted: get them now, not when the choice is due.
      g.replicas.values().stream()
          .filter(r -> !g.term().isGone() || r.infoAt() < g.term().exitedSince())
          .forEach(s::askInfo);
    }
  }

  /** Each group judges its peers by its own patience, though they share one link. */
  public void checkPeers(Group g) {
    g.opinions.forEach(
        (peer, opinion) -> {
          boolean down = peer.link.silence(s.now) > g.settings.downAfterMillis();
          if (down != opinion.sDown) {
            opinion.sDown = down;
            opinion.sDownSince = down ? s.now : opinion.sDownSince;
            s.warn(g, down ? "+sdown" : "-sdown", Texts.peer(g, peer));
          }
        });
  }

  /** As {@code sentinelCheckObjectivelyDown}: a weak agreement, smeared over five ask periods. */
  public void checkObjectively(Group g) {
    for (PeerNode.Opinion o : g.opinions.values()) {
      if (s.now - o.answeredAt > 5 * s.period(Period.ASK)) {
        o.forget();
      }
    }
    if (!g.master().sDown() && !g.term().isObjectivelyDown()) {
      return;
    }
    long agreeing = 1 + g.opinions.values().stream().filter(o -> o.masterDown).count();
    boolean agreed = s.elected ? SuspicionRule.permitsFailover(g) : agreeing >= g.settings.quorum();
    boolean down = g.master().sDown() && agreed;
    if (down == g.term().isObjectivelyDown()) {
      return;
    }
    g.term().markObjectivelyDown(down, s.now);
    String quorum = " #quorum " + agreeing + "/" + g.settings.quorum();
    s.warn(g, down ? "+odown" : "-odown", Texts.master(g) + (down ? quorum : ""));
    if (down) {
      g.election.awaitCandidate(false);
      s.takeTurn(g, s.now);
      s.act(new CoreAction.CalledDown(g.master().target, evidence(g.term())));
    }
  }

  private static Evidence evidence(MasterTerm term) {
    if (term.isGone()) {
      return term.goneBy().isEarlyTimeout() ? Evidence.SILENT : Evidence.ENDED;
    }
    return term.isSilent() ? Evidence.SILENT : Evidence.UNFIT;
  }

  /** Our own stall must not look like everybody's silence. */
  public void discount(long stalledMillis) {
    if (!s.departures.stallDiscount()) {
      return;
    }
    for (Group g : s.groups.values()) {
      g.nodes().forEach(n -> n.link.discount(stalledMillis, s.now));
    }
    s.peers.values().forEach(p -> p.link.discount(stalledMillis, s.now));
  }
}
