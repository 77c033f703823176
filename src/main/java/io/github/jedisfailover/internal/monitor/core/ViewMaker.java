package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.durability.DefaultCopiesRule;
import io.github.jedisfailover.internal.monitor.core.failover.ReadinessRule;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.FailoverAttempt;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.internal.monitor.core.state.SyncReplicaSet;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Copies the state into the read model behind the served commands. */
final class ViewMaker {
  private final CoreState s;
  private final ReadinessRule readiness;
  private final long now;
  private final Map<PeerNode, Long> sharing = new HashMap<>();

  ViewMaker(CoreState state, ReadinessRule readiness, long now) {
    this.s = state;
    this.readiness = readiness;
    this.now = now;
  }

  CoreView view() {
    return new CoreView(
        s.myId,
        s.currentEpoch,
        s.tilt,
        s.tilt ? now - s.tiltSince : -1,
        s.remembers && !s.diskFails,
        s.groups.values().stream().map(this::master).toList(),
        s.global,
        s.periods,
        s.simulated);
  }

  private CoreView.Master master(Group g) {
    return new CoreView.Master(
        instance(
            g,
            g.master(),
            g.name(),
            masterFlags(g),
            g.term().isObjectivelyDown() ? now - g.term().oDownSince() : -1),
        s.names.shown(g.currentMaster()),
        SnapshotRule.usableProcess(s, g),
        g.master().link.up(),
        g.record(),
        failoverState(g),
        redis(g.master()),
        g.configEpoch(),
        g.settings,
        g.replicas.values().stream().filter(r -> r.member()).map(r -> replica(g, r)).toList(),
        g.opinions.entrySet().stream().map(e -> peer(g, e.getKey(), e.getValue())).toList(),
        readiness.of(g),
        List.copyOf(g.strangers.keySet()),
        copies(g),
        g.settings.copies() == 0 ? "" : DefaultCopiesRule.obstacle(g),
        !s.remembers,
        g.published.avoided().get(g.currentMaster()) == AvoidReason.DIVERGED_MASTER,
        uncounted(g));
  }

  /**
   * Observers know a replica by the address that is shown, and local clients by the watched one.
   */
  private Set<NodeAddress> uncounted(Group g) {
    return g.replicas.values().stream()
        .filter(r -> DefaultCopiesRule.isUncounted(g, r))
        .flatMap(r -> Stream.of(r.address(), s.names.shown(r.address())))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static SyncReplicaReport copies(Group g) {
    SyncReplicaSet a = g.attachments();
    int copies = g.settings.copies();
    // A monitor that does not know of an earlier, lower value would rely on too few of these.
    Set<String> caughtUp = g.provenCopies() < copies ? Set.of() : a.caughtUp;
    return copies == 0
        ? SyncReplicaReport.NONE
        : new SyncReplicaReport(copies, a.epoch, a.replicationId, a.nodes, caughtUp);
  }

  private CoreView.Replica replica(Group g, WatchedNode r) {
    InfoReport info = r.info();
    boolean known = info != null;
    return new CoreView.Replica(
        instance(g, r, r.name, replicaFlags(g, r), -1),
        redis(r),
        known ? info.linkDownSeconds() * 1_000 : 0,
        known && info.linkUp(),
        r.reportedMaster() == null ? null : s.names.shown(r.reportedMaster()),
        known ? info.priority() : 100,
        known ? info.offset() : 0,
        !known || info.announced(),
        SnapshotRule.serves(g, r.address()),
        Optional.ofNullable(g.published.avoided().get(r.address()))
            .map(AvoidReason::word)
            .orElse("no"));
  }

  private CoreView.Peer peer(Group g, PeerNode p, PeerNode.Opinion o) {
    List<String> flags = new ArrayList<>();
    add(flags, o.sDown, "s_down");
    flags.add("sentinel");
    add(flags, !p.link.up(), "disconnected");
    add(flags, o.masterDown, "master_down");
    CoreView.Instance instance =
        new CoreView.Instance(
            p.id.isEmpty() ? p.target.address().toString() : p.id,
            s.names.shown(p.target.address()),
            p.id,
            String.join(",", flags),
            0,
            p.link.silence(now),
            now - p.link.lastAvail(),
            now - p.link.lastPong(),
            o.sDown ? now - o.sDownSince : -1,
            -1,
            g.settings.downAfterMillis());
    return new CoreView.Peer(
        instance,
        now - o.helloAt,
        o.leader.equals("*") ? "?" : o.leader,
        o.leaderEpoch,
        sharing.computeIfAbsent(p, s::sharing).intValue(),
        o.direct == null ? null : s.names.shown(o.direct.master()),
        o.direct == null ? 0 : o.direct.configEpoch(),
        o.votes);
  }

  private CoreView.Instance instance(
      Group g, WatchedNode n, String name, String flags, long oDownMillis) {
    return new CoreView.Instance(
        name,
        s.names.shown(n.address()),
        n.runId(),
        flags,
        0,
        n.link.silence(now),
        now - n.link.lastAvail(),
        now - n.link.lastPong(),
        n.sDown() ? now - n.progress().downSince() : -1,
        oDownMillis,
        g.settings.downAfterMillis());
  }

  private CoreView.RedisPart redis(WatchedNode n) {
    return new CoreView.RedisPart(
        n.infoAt() == NEVER ? 0 : now - n.infoAt(),
        n.reportsMaster() ? "master" : "slave",
        now - n.progress().roleSince(),
        n.info() == null ? "" : n.info().raw());
  }

  private String failoverState(Group g) {
    if (g.failingOver()) {
      return g.failover().phase().wireName;
    }
    return g.isSwitchoverAnnounced(now) ? Group.Phase.WAIT_START.wireName : null;
  }

  private String masterFlags(Group g) {
    List<String> flags = new ArrayList<>();
    // held: some clients look at nothing but this flag
    add(flags, g.master().sDown() || g.isHeld(s.departures) && g.master().link.up(), "s_down");
    add(flags, g.term().isObjectivelyDown(), "o_down");
    flags.add("master");
    add(flags, disconnected(g.master()), "disconnected");
    add(flags, failoverState(g) != null, "failover_in_progress");
    add(flags, g.failover().isForced(), "force_failover");
    add(flags, g.master().link.script.killSent(), "script_kill_sent");
    add(flags, g.master().process().isRebooting(), "master_reboot");
    return String.join(",", flags);
  }

  private String replicaFlags(Group g, WatchedNode r) {
    List<String> flags = new ArrayList<>();
    add(flags, r.sDown(), "s_down");
    flags.add("slave");
    add(flags, disconnected(r) || r.link.isUnresponsive(), "disconnected");
    add(flags, r == g.failover().promoted(), "promoted");
    add(flags, g.failover().reconf(r) == FailoverAttempt.Reconf.SENT, "reconf_sent");
    add(flags, g.failover().reconf(r) == FailoverAttempt.Reconf.IN_PROGRESS, "reconf_inprog");
    add(flags, g.failover().reconf(r) == FailoverAttempt.Reconf.DONE, "reconf_done");
    add(flags, r.link.script.killSent(), "script_kill_sent");
    return String.join(",", flags);
  }

  /** Sentinel gives up a subscription that is refused, and one is when the login was. */
  private static boolean disconnected(WatchedNode n) {
    return !n.link.up() || n.link.refusesLogin();
  }

  private static void add(List<String> flags, boolean set, String flag) {
    if (set) {
      flags.add(flag);
    }
  }
}
