package io.github.jedisfailover.internal.monitor.core.quorum;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.FailoverAttempt;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.internal.monitor.core.state.SettleEpochs;
import io.github.jedisfailover.internal.monitor.core.state.Texts;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Asking the peers, giving votes, counting them. */
public final class Election {
  private final CoreState s;
  private final DuplicateIdRule identities;

  public Election(CoreState state, DuplicateIdRule identities) {
    this.s = state;
    this.identities = identities;
  }

  /** As {@code sentinelAskMasterStateToOtherSentinels}. */
  public void askPeers(Group g, boolean now) {
    askPeers(g, o -> now || askDue(g, o));
  }

  private void askPeers(Group g, Predicate<PeerNode.Opinion> whom) {
    boolean planned = isPlanned(g);
    if (!g.master().sDown() && !(planned && g.failover().phase() == Group.Phase.WAIT_START)) {
      return;
    }
    g.opinions.forEach(
        (peer, opinion) -> {
          if (peer.link.up() && whom.test(opinion)) {
            opinion.askedAt = s.now;
            s.act(
                new CoreAction.AskPeer(
                    peer.target,
                    g.name(),
                    s.names.shown(g.master().address()),
                    s.currentEpoch,
                    g.failingOver() ? s.myId : "*"));
          }
        });
  }

  private static boolean isPlanned(Group g) {
    FailoverAttempt failover = g.failover();
    return failover.trigger == FailoverAttempt.Trigger.SWITCHOVER
        || failover.isRenewing()
        || failover.isForced() && g.countsCopies();
  }

  private boolean askDue(Group g, PeerNode.Opinion o) {
    boolean agreed =
        o.masterDown && (g.failover().phase() != Group.Phase.WAIT_START || votedNow(g, o));
    return s.now - o.askedAt >= (agreed ? s.period(Period.ASK) : Times.ASK_PERIOD_DISAGREED);
  }

  private static boolean votedNow(Group g, PeerNode.Opinion o) {
    return o.leaderEpoch == g.failover().epoch && !o.leader.equals("*");
  }

  /** {@code SENTINEL IS-MASTER-DOWN-BY-ADDR} from a peer; the vote is stored before the answer. */
  public void asked(Group g, CoreInput.PeerAsked in) {
    if (g == null) {
      s.act(new CoreAction.AnswerPeer(in.ticket(), false, "*", 0));
      return;
    }
    boolean down = g.master().sDown() && !s.tilt;
    boolean observes =
        in.epoch() == 0 && !in.candidate().equals("*"); // only asks for the last vote
    if (!observes) {
      lookIfPeersSeeMore(g);
    }
    if (!observes && down && !g.term().isObjectivelyDown()) { // whoever asks sees it down
      askPeers(g, o -> !o.masterDown);
    }
    if (in.candidate().equals("*")) {
      s.act(new CoreAction.AnswerPeer(in.ticket(), down, "*", 0));
      return;
    }
    VoteRule.Vote vote = vote(g, in.epoch(), in.candidate());
    s.act(new CoreAction.AnswerPeer(in.ticket(), down, vote.leader(), vote.leaderEpoch()));
    if (s.storing) {
      s.votesAwaitDisk.add(new CoreAction.AnswerPeer(in.ticket(), down, "*", in.epoch()));
    }
  }

  /** The votes of this step were not told: whoever waits for one hears that there will be none. */
  public void abstain() {
    s.votesAwaitDisk.forEach(s::act);
    s.votesAwaitDisk.clear();
  }

  /** Somebody has a reason to ask: it may know of a reboot that we have not noticed. */
  private void lookIfPeersSeeMore(Group g) {
    if (s.departures.emptyMaster() && !g.master().sDown()) {
      s.askInfoSoon(g.master());
    }
  }

  private VoteRule.Vote vote(Group g, long epoch, String candidate) {
    boolean raised = s.raiseEpoch(epoch, g);
    if (epoch > s.currentEpoch) {
      return new VoteRule.Vote(
          g.election.leader(), g.election.leaderEpoch(), false); // an epoch we do not believe in
    }
    VoteRule.Vote vote =
        VoteRule.decide(
            epoch,
            candidate,
            s.currentEpoch,
            g.election.leader(),
            g.election.leaderEpoch(),
            s.remembers);
    if (vote.fresh()) {
      g.election.vote(vote.leader(), vote.leaderEpoch(), s.now);
      s.warn(g, "+vote-for-leader", vote.leader() + " " + vote.leaderEpoch());
      if (!candidate.equals(s.myId)) {
        // We stay out of the way of the one we voted for.
        g.election.backOff(s.now + s.dice.below(1_000));
      }
    }
    if (raised || vote.fresh()) {
      s.persist();
    }
    return vote;
  }

  public void answered(Group g, CoreInput.PeerAnswered in) {
    PeerNode.Opinion o = g.opinions.get(s.peers.get(in.peer().address()));
    if (o == null) {
      return;
    }
    o.answeredAt = s.now;
    o.masterDown = in.down();
    boolean abstains = in.leaderEpoch() == g.failover().epoch && o.leaderEpoch < in.leaderEpoch();
    if (!in.leader().equals("*") || abstains) {
      o.leader = in.leader();
      o.leaderEpoch = in.leaderEpoch();
    }
  }

  /** Opens the epoch and votes for ourselves, in the same step, as Sentinel does. */
  public void stand(Group g, FailoverAttempt.Trigger trigger, Optional<NodeAddress> wanted) {
    s.currentEpoch += SettleEpochs.is(s.currentEpoch + 1) ? 2 : 1;
    lead(g, trigger, wanted);
    askPeers(g, true);
  }

  /** Stands only to open an epoch in which the same master continues. */
  public void standForRenewal(Group g) {
    stand(g, FailoverAttempt.Trigger.FAILURE, Optional.empty());
    g.failover().renewEpoch(true);
    askPeers(g, true);
  }

  /** So that nobody else gets our vote in the epoch that is open. */
  public void voteForUs(Group g) {
    vote(g, s.currentEpoch, s.myId);
  }

  /** As {@link #stand}, in the epoch that is open. */
  public void lead(Group g, FailoverAttempt.Trigger trigger, Optional<NodeAddress> wanted) {
    g.beginFailover(new FailoverAttempt(trigger, s.currentEpoch, wanted, s.now));
    g.election.backOff(s.now + s.dice.below(1_000));

    s.warn(g, "+new-epoch", Long.toString(s.currentEpoch));
    s.warn(g, "+try-failover", Texts.master(g));
    vote(g, g.failover().epoch, s.myId);
  }

  /**
   * Whether we lead this failover: a majority of all voters, dead ones included, and at least the
   * quorum voted for us in its epoch, and we did not vote for a later candidate ourselves.
   */
  public boolean won(Group g) {
    if (!stillOurs(g)) {
      return false;
    }
    long votes =
        1
            + g.opinions.values().stream()
                .filter(o -> o.leaderEpoch == g.failover().epoch && o.leader.equals(s.myId))
                .count();
    return votes >= Math.max(s.majority(g), g.settings.quorum()) && quorumStands(g);
  }

  /**
   * Whether a quorum has voted, for whomever, and still calls the master down. One that said so
   * before its vote only may see the master again by now, and have given clients a lease for it.
   */
  private boolean quorumStands(Group g) {
    long others =
        g.opinions.values().stream()
            .filter(
                o -> o.masterDown && o.leaderEpoch >= g.failover().epoch && !o.leader.equals("*"))
            .count();
    return !s.departures.livingMaster() || isPlanned(g) || 1 + others >= g.settings.quorum();
  }

  /**
   * Whether nobody can win this epoch any more: several stood at the same moment, and no candidate
   * can still reach the majority with the voters that did not tell their vote and can be reached.
   *
   * <p>A voter that cannot be reached counts as one that does not vote. It may have voted for
   * another candidate all the same; trying again too soon is then in that candidate's way, but
   * never makes two leaders of one epoch.
   */
  public boolean split(Group g) {
    if (!stillOurs(g)) {
      return false;
    }
    Map<String, Integer> votes = new HashMap<>();
    votes.put(s.myId, 1);
    int open = 0;
    for (Map.Entry<PeerNode, PeerNode.Opinion> e : g.opinions.entrySet()) {
      PeerNode.Opinion o = e.getValue();
      if (o.leaderEpoch == g.failover().epoch) {
        if (!o.leader.equals("*")) { // else it could not store a vote, and gives none
          votes.merge(o.leader, 1, Integer::sum);
        }
      } else if (e.getKey().link.up()) {
        open++;
      }
    }
    boolean several = votes.size() > 1;
    int reachable = Collections.max(votes.values()) + open;
    return several && reachable < Math.max(s.majority(g), g.settings.quorum());
  }

  /**
   * Gives up this epoch and stands again soon. Sentinel waits for the election time-out and then
   * twice the failover time-out, half a minute and more without a master; a candidate that could
   * not win has no reason to.
   */
  public void standAgainSoon(Group g) {
    g.election.retryAt(s.now + Times.SPLIT_RETRY / 5 + s.dice.below(Times.SPLIT_RETRY));
  }

  /**
   * Whether the last attempt, of our own or of the one that we voted for, need not be waited for:
   * it had to do with an earlier failure, or with a planned switch, or its candidate is gone.
   */
  public boolean isOver(Group g) {
    return s.departures.earlyRetry()
        && (g.master().progress().downSince() - g.election.backoffSince() >= Times.OTHER_FAILURE
            || isGone(g.election.leader(), g));
  }

  private boolean isGone(String candidate, Group g) {
    return g.opinions.keySet().stream()
        .filter(p -> p.id.equals(candidate))
        .anyMatch(p -> !p.link.up() && p.link.silence(s.now) >= Times.LEADER_GONE);
  }

  /** Whether our own last vote is still the one for ourselves in this failover. */
  public boolean stillOurs(Group g) {
    return g.election.leaderEpoch() == g.failover().epoch && g.election.leader().equals(s.myId);
  }

  /**
   * A voter without memory has heard enough of the others: from here on it votes, in higher epochs
   * only. See {@link VoteRule}.
   *
   * @return whether it has skipped epochs, which the others should learn at once
   */
  public boolean remember() {
    if (s.remembers) {
      return false;
    }
    List<PeerNode> unheard = s.peers.values().stream().filter(p -> !hasToldAll(p)).toList();
    if (!unheard.isEmpty() && !mayVoteWithout(unheard)) {
      return false;
    }
    long floor =
        s.peers.values().stream()
            .mapToLong(p -> p.currentEpoch)
            .filter(e -> s.believable(e, null))
            .reduce(s.currentEpoch, Math::max);
    s.raiseEpoch(floor, null);
    if (!unheard.isEmpty()) {
      long next = floor + Times.EPOCH_SKIP + s.dice.below(Times.EPOCH_SKIP);
      s.raiseEpoch(SettleEpochs.is(next) ? next + 1 : next, null);
    }
    voteFromHere();
    s.persist();
    String heard =
        unheard.isEmpty()
            ? "it has reached all other monitors"
            : "it has reached a majority of the monitors, and the others do not answer";
    s.log("This monitor can vote now, because " + heard);
    return !unheard.isEmpty();
  }

  /**
   * With explicit {@code copies}, a voter that is away may be the only one that knows of a replica.
   */
  private boolean mayVoteWithout(List<PeerNode> unheard) {
    long since = s.now - 2 * s.period(Period.ELECTION_TIMEOUT);
    return 2 * unheard.size() < s.peers.size() + 1
        && s.startedAt <= since
        && !s.tilt
        && !s.groups.isEmpty()
        && s.groups.values().stream().allMatch(g -> !hasExplicitCopies(g))
        && unheard.stream().allMatch(p -> p.link.lastAvail() <= since && p.helloAt <= since);
  }

  static boolean hasExplicitCopies(Group g) {
    return g.settings.copies() > 0 && !g.defaultCopies.isApplied();
  }

  /** Votes of a former self are all in earlier epochs. */
  private void voteFromHere() {
    s.voteFloor = s.currentEpoch;
    for (Group g : s.groups.values()) {
      g.election.skipEpochs(s.voteFloor);
      s.takeTurn(g, s.now + Times.OTHERS_FIRST);
    }
    s.remembers = true;
  }

  /** To an epoch that people open. */
  public void leap(Group g) {
    s.currentEpoch = SettleEpochs.next(s, g);
    if (!s.remembers) {
      voteFromHere();
      g.election.reserveEpoch(s.currentEpoch); // nobody else stands in this one
    }
  }

  /**
   * The members too: what every voter forgot in turn while the node was away would be lost for
   * good.
   */
  private boolean hasToldAll(PeerNode peer) {
    return peer.heardDirectly && s.groups.values().stream().allMatch(g -> hasToldAll(g, peer));
  }

  static boolean hasToldAll(Group g, PeerNode peer) {
    PeerNode.Opinion o = g.opinions.get(peer);
    return o.membersTold && (g.settings.copies() == 0 || o.copies != null);
  }

  public boolean mayStandAgain(Group g) {
    return g.election.backoffSince() == NEVER
        || s.now - g.election.backoffSince() >= 2 * g.settings.failoverTimeoutMillis();
  }

  /** Whether a vote for us cannot be taken for one for somebody else. */
  public boolean mayStand() {
    return identities.mayStand();
  }
}
