package io.github.jedisfailover.internal.discovery.observer;

import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.discovery.observer.ObserverRule.Belief;
import io.github.jedisfailover.internal.discovery.observer.ObserverRule.Held;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterAnswer;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an observer believes and has offered. Whoever of its threads finds something out weighs it
 * here, asks the node, and comes back to conclude: what another thread concluded meanwhile counts
 * more. Thread-safe.
 */
final class ObserverBelief {
  /** Sentinels tell of a promotion up to two seconds after it; later there was none. */
  private static final long FORESEEN_MILLIS = 10_000;

  private final ClosableGate gate = new ClosableGate();
  private final int voters;
  private final MonotonicClock clock;
  private Belief belief;
  private boolean verified;
  private long switches;
  private long switchedAt = Long.MIN_VALUE;
  private long foreseenUntil = Long.MIN_VALUE;
  private TopologySnapshot offered = TopologySnapshot.UNKNOWN;
  private MasterProcess process = MasterProcess.ANY; // of the master that was offered
  private volatile Map<NodeAddress, AvoidReason> avoided = Map.of(); // likewise

  ObserverBelief(int voters, MonotonicClock clock) {
    this.voters = voters;
    this.clock = clock;
  }

  /**
   * A belief that is not yet concluded.
   *
   * @param basis how many switches it knows of
   */
  record Finding(Belief belief, long basis) {
    NodeAddress master() {
      return belief.master();
    }

    /** The same after an election that promoted one of its replicas. */
    Finding outcome(long epoch, NodeAddress promoted) {
      return new Finding(ElectionRule.outcome(belief, epoch, promoted), basis);
    }

    /** The same where nobody judges processes. */
    Finding unjudged() {
      return new Finding(belief.of(MasterProcess.ANY), basis);
    }
  }

  /** What all these answers tell together. */
  Optional<Finding> weigh(List<VoterAnswer> answers) {
    return gate.call(() -> ObserverRule.believe(answers, held(), voters).map(this::finding));
  }

  /** Whether most voters tell this, as far as it needs them. */
  boolean isBacked(Finding found, List<VoterAnswer> answers) {
    return gate.call(() -> ObserverRule.isBacked(found.belief(), answers, held(), voters));
  }

  /** What this one voter may tell alone. */
  Optional<Finding> news(VoterAnswer answer) {
    return gate.call(() -> ObserverRule.news(answer, held()).map(this::finding));
  }

  /** What most of all voters say, whatever the others claim. */
  Optional<Finding> most(List<VoterAnswer> answers) {
    return gate.call(() -> ObserverRule.most(answers, voters).map(this::finding));
  }

  /** The master that is believed in, if it has said so. */
  Optional<NodeAddress> verifiedMaster() {
    return gate.call(() -> held().verified());
  }

  /** What is believed now. */
  Optional<Finding> current() {
    return gate.call(() -> Optional.ofNullable(belief).map(this::finding));
  }

  private Finding finding(Belief found) {
    return new Finding(found, switches);
  }

  private Held held() {
    Optional<NodeAddress> master = verified ? Optional.of(belief.master()) : Optional.empty();
    return belief == null ? Held.NOTHING : new Held(belief.configEpoch(), master, isForeseen());
  }

  /** Whether voters may be yet to tell of the master that is believed in. */
  boolean isForeseen() {
    return gate.call(() -> clock.millis() < foreseenUntil);
  }

  /** Whether this node is the master that is believed in, and has said so. */
  boolean isVerified(NodeAddress node) {
    return gate.call(() -> verified && belief.master().equals(node));
  }

  /** Whether a master that has said so took the place of another one so lately. */
  boolean hasSwitchedWithin(long millis) {
    return gate.call(() -> verified && clock.millis() - millis < switchedAt);
  }

  /** Whether there is a master that is well, so that only news could change anything. */
  boolean isSettled() {
    return gate.call(() -> verified && !belief.masterDown());
  }

  boolean isVerified() {
    return gate.call(() -> verified);
  }

  /** Whether one voter sees the group as it is believed to be. */
  boolean agreesWith(VoterAnswer answer) {
    return gate.call(() -> ObserverRule.of(answer).equals(belief));
  }

  /** Which process of the master that was offered may be used. */
  MasterProcess process() {
    return gate.call(() -> process);
  }

  /** The replicas of the offered snapshot that reads use only as their last choice. */
  Map<NodeAddress, AvoidReason> avoided() {
    return avoided;
  }

  long configEpoch() {
    return gate.call(() -> held().configEpoch());
  }

  /**
   * Takes a finding over, unless there was a switch since. Forgetful voters are followed only to a
   * node that agrees.
   *
   * @param isMaster whether the node says that it is the master
   * @return what is to be offered; empty if nothing changed
   */
  Optional<TopologySnapshot> conclude(Finding found, boolean isMaster) {
    return gate.call(
        () -> {
          Belief news = found.belief();
          boolean forgotten = news.configEpoch() < held().configEpoch();
          boolean overtaken = found.basis() != switches && !isSameSwitch(news);
          if (overtaken || forgotten && !isMaster) {
            return Optional.empty();
          }
          List<NodeView> nodes = news.nodes(isMaster);
          if (!isMaster && held().verified().filter(news.master()::equals).isPresent()) {
            // it has stepped down: calls under way there have their answers before they are cut
            nodes.add(new NodeView(news.master(), NodeRole.REPLICA, true, false, false));
          }
          switches += isSameSwitch(news) ? 0 : 1;
          switchedAt = belief == null || isSameSwitch(news) ? switchedAt : clock.millis();
          belief = news;
          verified = isMaster;
          return change(nodes);
        });
  }

  /**
   * As {@link #conclude}, of a master that leads already and that no voter has told of yet. Until
   * they do, or could have done, they are not taken for forgetful.
   */
  Optional<TopologySnapshot> foresee(Finding found) {
    return gate.call(
        () -> {
          Optional<TopologySnapshot> offer =
              found.basis() == switches ? conclude(found, true) : Optional.empty();
          foreseenUntil = offer.isPresent() ? clock.millis() + FORESEEN_MILLIS : foreseenUntil;
          return offer;
        });
  }

  private boolean isSameSwitch(Belief news) {
    return belief != null
        && belief.configEpoch() == news.configEpoch()
        && belief.master().equals(news.master());
  }

  /** Never a lower version, whatever the voters forgot: receivers drop those. */
  private Optional<TopologySnapshot> change(List<NodeView> nodes) {
    TopologySnapshot.Version last = offered.version();
    long epoch = Math.max(last.configEpoch(), belief.configEpoch());
    boolean same =
        nodes.equals(offered.nodes())
            && belief.process().equals(process)
            && belief.avoided().equals(avoided)
            && epoch == last.configEpoch();
    if (same && last.sequence() > 0) {
      return Optional.empty();
    }
    Optional<TopologySnapshot> next =
        Optional.of(
            new TopologySnapshot(new TopologySnapshot.Version(epoch, last.sequence() + 1), nodes));
    process = belief.process();
    avoided = belief.avoided();
    offered = next.get(); // Nothing may fail once it counts as offered.
    return next;
  }
}
