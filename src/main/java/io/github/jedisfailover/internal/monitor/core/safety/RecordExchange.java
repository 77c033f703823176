package io.github.jedisfailover.internal.monitor.core.safety;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.RecordReply;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.FailoverAttempt;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Exchanges the group's record with the other monitors, through {@code SENTINEL DOUBTS}. Within an
 * epoch, any monitor's acceptance of the running master process holds for all of them.
 */
@NullMarked
public final class RecordExchange {
  /** How long a monitor without a record waits for monitors that do not answer. */
  private static final long ANSWER_WAIT_MILLIS = 1_000;

  /** How long a leader waits for a monitor that may have accepted the master. */
  private static final long LEADER_WAIT_MILLIS = 100;

  /** How often a monitor is asked whether it can vote, while it could the last time. */
  private static final long STATUS_PERIOD_MILLIS = 10_000;

  private final CoreState s;

  public RecordExchange(CoreState state) {
    this.s = state;
  }

  /**
   * Called on each tick. Monitors that discover their peers ask them only about a restarted master.
   */
  public void askIfDue(Group g) {
    if (!s.discovers) {
      g.opinions.forEach(
          (peer, o) -> {
            long period = o.votes && s.remembers ? STATUS_PERIOD_MILLIS : s.period(Period.ASK);
            ask(g, peer, o, Math.max(peer.link.connectedAt(), s.now - period));
          });
    }
  }

  private void ask(Group g, PeerNode peer, PeerNode.Opinion o, long unlessAskedSince) {
    if (peer.link.up() && o.recordAskedAt < unlessAskedSince) {
      o.recordAskedAt = s.now;

      s.act(new CoreAction.AskDoubts(peer.target, g.name()));
    }
  }

  /**
   * Asks the other monitors about a master process that this one has not accepted.
   *
   * @return whether all that can be reached have answered, or the wait for them is over
   */
  boolean consult(Group g) {
    long since = g.term().changedAt();
    boolean recent = s.now - since < Times.JUDGEMENT;
    long period = recent ? Times.INFO_PERIOD_AWAITED : Times.INFO_PERIOD_IN_TROUBLE;
    boolean answered = true;
    for (Map.Entry<PeerNode, PeerNode.Opinion> e : g.opinions.entrySet()) {
      PeerNode peer = e.getKey();
      ask(g, peer, e.getValue(), Math.max(since, s.now - period));
      answered &= e.getValue().recordToldAt >= since || !peer.link.isExpected();
    }
    return answered || s.now - since >= ANSWER_WAIT_MILLIS;
  }

  /**
   * Whether the leader may promote. A monitor that has not voted may have accepted a master that
   * restarted during the election, and its clients then write there. The request follows the
   * request for its vote on the same connection, so it accepts nothing after its reply.
   */
  public boolean nobodyHasAccepted(Group g) {
    FailoverAttempt failover = g.failover();
    boolean answered = true;
    for (Map.Entry<PeerNode, PeerNode.Opinion> e : g.opinions.entrySet()) {
      PeerNode peer = e.getKey();
      PeerNode.Opinion o = e.getValue();
      boolean agrees = o.masterDown && o.leaderEpoch >= failover.epoch;
      if (!agrees && peer.link.up() && !o.sDown) {
        ask(g, peer, o, failover.electedAt());
        answered &= o.recordToldAt >= failover.electedAt();
      }
    }
    return answered || s.now - failover.electedAt() >= LEADER_WAIT_MILLIS;
  }

  public void onReply(Group g, CoreInput.DoubtsTold in) {
    PeerNode.Opinion o = g.opinions.get(s.peers.get(in.peer().address()));
    if (o == null) {
      return;
    }
    RecordReply reply = in.reply();
    o.votes = reply.votes();

    // A monitor with a later epoch is about to name the master in its hello.
    o.recordToldAt = reply.epoch() > g.configEpoch() ? o.recordToldAt : s.now;
    String theirs = reply.record().runId();
    boolean promoting = g.failover().promoted() != null;
    if (theirs.isEmpty() || promoting || theirs.equals(g.record().runId())) {
      return;
    }
    if (takesOver(g, o, reply)) {
      g.record(g.record().adopt(g.master().address(), reply.record()));
      s.persist();
      g.nodes().forEach(s::askInfo);
    } else if (g.failingOver()) {
      s.askInfo(g.master()); // It may have restarted since this monitor last reached it.
    }
  }

  /**
   * With {@code copies}, a restarted master must never be accepted, and a monitor without state
   * cannot know of the restart. Its record then yields to that of any monitor that votes.
   */
  private boolean takesOver(Group g, PeerNode.Opinion peer, RecordReply reply) {
    boolean copies = g.countsCopies();
    boolean unknown = g.record().runId().isEmpty();
    if (reply.record().accepts(g.master().runId())) {
      return unknown || !copies || reply.votes();
    }
    boolean sameMaster =
        g.configEpoch() > 0 || peer.direct != null && g.isMaster(s.names, peer.direct.master());
    boolean yields = unknown || copies && !s.remembers && reply.votes();
    return yields && sameMaster && reply.epoch() == g.configEpoch();
  }
}
