package io.github.jedisfailover.internal.monitor.core.watch;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.internal.monitor.core.state.Times;

/**
 * Which nodes belong to a group of which nothing was stored: the other voters know.
 *
 * <p>INFO of the master lists the replicas that are connected to it now. A node that is down, or
 * came back as a master of its own, is missing there, and nobody would make it a replica again once
 * all voters had restarted without memory, one after the other. Sentinel has no such rule; its
 * state file is not optional.
 */
public final class MemberRule {
  private final CoreState s;
  private final InfoRule infos;

  public MemberRule(CoreState state, InfoRule infos) {
    this.s = state;
    this.infos = infos;
  }

  public void askIfDue(Group g) {
    if (s.discovers) {
      return; // there is always a stored state, and Sentinels are asked nothing they do not ask
    }
    g.opinions.keySet().forEach(this::askEpoch);
    g.opinions.forEach(
        (peer, opinion) -> {
          boolean due = s.now - opinion.membersAskedAt >= s.period(Period.ASK);
          if (!opinion.membersTold && peer.link.up() && due) {
            opinion.membersAskedAt = s.now;
            s.act(new CoreAction.AskMembers(peer.target, g.name()));
          }
        });
  }

  /**
   * One that has another list of voters than we, since we take the place of somebody there, does
   * not say hello to us. Not in the first moments, as with hellos.
   */
  private void askEpoch(PeerNode peer) {
    boolean early = s.now - s.startedAt < Times.HELLO_DELAY_BOUND;
    boolean due = s.now - peer.epochAskedAt >= s.period(Period.ASK);
    if (!s.remembers && !early && !peer.heardDirectly && peer.link.up() && due) {
      peer.epochAskedAt = s.now;
      s.act(new CoreAction.AskEpoch(peer.target));
    }
  }

  public void told(CoreInput.EpochTold in) {
    PeerNode peer = s.peers.get(in.peer().address());
    if (peer != null && !s.remembers) {
      peer.currentEpoch = Math.max(peer.currentEpoch, in.epoch());
      peer.heardDirectly = true;
    }
  }

  public void told(Group g, CoreInput.MembersTold in) {
    PeerNode.Opinion opinion = g.opinions.get(s.peers.get(in.peer().address()));
    if (opinion == null || opinion.membersTold) {
      return; // only what was asked for: later changes come by INFO
    }
    opinion.membersTold = true;
    in.replicas().forEach(a -> infos.discover(g, a));
  }
}
