package io.github.jedisfailover.internal.monitor.core.operator;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.durability.DefaultCopiesRule;
import io.github.jedisfailover.internal.monitor.core.durability.SyncReplicaRemovalRule;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.quorum.FailoverEnd;
import io.github.jedisfailover.internal.monitor.core.quorum.MasterSwitch;
import io.github.jedisfailover.internal.monitor.core.quorum.PeerRule;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.internal.monitor.core.state.ServerProcess;
import io.github.jedisfailover.internal.monitor.core.state.Texts;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.internal.monitor.core.watch.SeedRule;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Groups that come, start over and go. */
public final class GroupRule {
  private final CoreState s;
  private final SeedRule seeds;
  private final PeerRule peers;

  public GroupRule(CoreState state, SeedRule seeds, PeerRule peers) {
    this.s = state;
    this.seeds = seeds;
    this.peers = peers;
  }

  /** What the last run stored, in a monitor that has no other configuration. */
  public void restore() {
    for (PersistentState.Group known : s.stored.groups()) {
      known.settings().ifPresent(settings -> add(settings, known.master()));
    }
  }

  public void watch(CoreInput.Watch in) {
    if (s.groups.containsKey(in.settings().name())) {
      return;
    }
    Group g = add(in.settings(), in.master());
    if (!in.certain() && s.departures.confirmedStart()) {
      g.term().awaitConfirmation(true, s.now);
    }
    seeds.update(g, in.seeds(), in.names());
    s.persist();
  }

  /** With what was stored of a group of this name; the caller stores the new state. */
  Group add(MasterSettings settings, NodeAddress master) {
    Target.Redis target = new Target.Redis(settings.name(), master);
    Group g = new Group(settings, new WatchedNode(target, true, s.now), s.now);
    g.election.skipEpochs(Math.max(s.voteFloor, s.removedVotes.getOrDefault(settings.name(), 0L)));
    Optional<PersistentState.Group> stored = s.stored(settings.name());
    if (!s.discovers) {
      for (PeerNode peer : s.peers.values()) {
        PeerNode.Opinion opinion = new PeerNode.Opinion(s.now);
        opinion.membersTold = stored.isPresent();
        g.opinions.put(peer, opinion);
      }
    }
    s.groups.put(settings.name(), g);
    s.act(new CoreAction.UseSettings(settings));
    s.act(new CoreAction.OpenLink(target));
    s.names.ask(master.host());
    s.warn(g, "+monitor", Texts.master(g) + " quorum " + settings.quorum());
    stored.ifPresent(
        known -> {
          g.beginEpoch(known.configEpoch());
          if (s.departures.confirmedStart() && !s.storedIsCurrent) {
            g.term().awaitConfirmation(false, s.now);
          }
          if (s.elected) {
            g.master().link.host.inherit();
          }
          g.election.skipEpochs(known.leaderEpoch());
          known.replicas().forEach(a -> s.watch(g, a).join());
          g.record(known.nodes().record());
          g.seeds.restore(known.nodes());
          g.attachments().caughtUp.addAll(known.nodes().level());
          g.attachments().replicationId = known.nodes().levelId();
          g.attachments().nodes.addAll(known.attached());
          boolean wasUsed = s.elected && !known.nodes().record().runId().isEmpty();
          if (wasUsed || !known.attached().isEmpty() || !known.nodes().level().isEmpty()) {
            g.attachments().fewestCopies = known.nodes().levelCopies();
          }
          DefaultCopiesRule.restore(s, g, known.nodes());
          if (s.discovers) {
            known.peers().forEach(p -> peers.remember(g, p.id(), p.address()));
          }
        });
    return g;
  }

  /**
   * As {@code sentinelResetMaster}. A failover that has told a new address is ended with it first:
   * forgetting it would leave this monitor telling the old address under the new epoch.
   */
  void reset(Group g) {
    if (g.promotionSeen()) {
      MasterSwitch.to(s, g, g.failover().promoted().address());
      s.persist();
    }
    SyncReplicaRemovalRule.begin(g);
    List<WatchedNode> forgotten = new ArrayList<>(g.replicas.values());
    g.forget(List.copyOf(g.replicas.keySet()));
    forgotten.forEach(r -> s.act(new CoreAction.CloseLink(r.target)));
    if (s.discovers) {
      peers.release(g);
    }
    WatchedNode m = g.master();
    s.act(new CoreAction.CutLink(m.target));
    FailoverEnd.end(s, g, m.address(), "by a reset", "An operator has reset the group");
    m.replaceProcess(new ServerProcess("", NEVER, false));
    g.beginTerm(g.term().afterReset(s.now), s.now);
    s.warn(g, "+reset-master", Texts.master(g));
    g.seeds.addresses().forEach(a -> s.watch(g, a));
    g.seeds.moves().forEach(move -> s.watch(g, move.from()));
  }

  /** Its vote is kept in mind: monitored again, the group must not get a second one. */
  void remove(Group g) {
    s.warn(g, "-monitor", Texts.master(g));
    g.nodes().forEach(n -> s.act(new CoreAction.CloseLink(n.target)));
    s.groups.remove(g.name());
    peers.release(g);
    s.removedVotes.put(g.name(), g.election.leaderEpoch());
  }
}
