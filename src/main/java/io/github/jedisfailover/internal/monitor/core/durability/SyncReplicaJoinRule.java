package io.github.jedisfailover.internal.monitor.core.durability;

import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.monitor.core.decision.ReplicationStatus;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.safety.AddressAliasRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.internal.monitor.core.state.SettleEpochs;
import io.github.jedisfailover.internal.monitor.core.state.SyncReplicaSet;
import io.github.jedisfailover.internal.monitor.core.state.SyncReplicaSet.JoinRequest;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Delays each {@code REPLICAOF} until a majority of the monitors has stored that the replica may
 * acknowledge writes. It applies only with {@code copies}.
 *
 * <p>A replica acknowledges writes as soon as it replicates from the master. No monitor of that
 * majority may have voted for a later leader. The next leader queries a majority too, so it learns
 * of the replica.
 */
@NullMarked
public final class SyncReplicaJoinRule {

  private static final long RETRY_MILLIS = 200;

  /**
   * The longest wait for the monitors. A command is sent only while its reason is still current.
   */
  private static final long TIMEOUT_MILLIS = 1_000;

  private final CoreState s;

  /** The commands of the current step to which a majority has agreed. */
  private final Set<CoreAction> agreed = Collections.newSetFromMap(new IdentityHashMap<>());

  public SyncReplicaJoinRule(CoreState state) {
    this.s = state;
  }

  /** Called after each input. Holds back the commands to which no majority has agreed yet. */
  public void holdBack() {
    if (s.actions.isEmpty() && agreed.isEmpty()) {
      return;
    }
    List<CoreAction> commands = new ArrayList<>(0);
    for (CoreAction action : s.actions) {
      Target.Redis target = targetOf(action);
      Group g = target == null ? null : s.groups.get(target.master());
      if (target != null
          && g != null
          && g.countsCopies()
          && !agreed.contains(action)
          && AcknowledgingMembers.include(s, g, target.address())) {
        commands.add(action);
      }
    }
    agreed.clear();
    s.actions.removeAll(commands);
    for (CoreAction command : commands) {
      Target.Redis target = Objects.requireNonNull(targetOf(command));
      ask(Objects.requireNonNull(s.groups.get(target.master())), target.address(), command);
    }
  }

  /** The node that a command attaches to a master; {@code null} for any other action. */
  private static Target.@Nullable Redis targetOf(CoreAction action) {
    if (action instanceof CoreAction.MakeReplicaOf command) {
      return command.target();
    } else if (action instanceof CoreAction.Follow command
        && !CoreAction.Detach.NOBODY.equals(command.master())) {
      return command.target();
    }
    return null;
  }

  private void ask(Group g, NodeAddress node, @Nullable CoreAction command) {
    WatchedNode n = g.node(node);
    long connectedAt = n == null ? Times.NEVER : n.link.connectedAt();
    JoinRequest request = new JoinRequest(command, connectedAt, s.now);
    g.attachments().pending.put(node, request);
    agrees(g, g.configEpoch(), node);
    g.opinions.keySet().forEach(peer -> ask(g, peer, node));
    decide(g, node, request);
  }

  private void ask(Group g, PeerNode peer, NodeAddress node) {
    if (peer.link.up()) {
      NodeAddress shown = s.names.shown(node);
      s.act(new CoreAction.AskAttach(peer.target, g.name(), g.configEpoch(), shown));
    }
  }

  /**
   * Returns whether this monitor lets the node replicate. The reply is sent only after it is
   * stored.
   *
   * @param epoch the configuration epoch of the requesting monitor
   */
  public boolean agrees(Group g, long epoch, NodeAddress node) {
    // The leader of a later epoch would not count this replica.
    boolean later = g.election.leaderEpoch() > epoch;
    if (!s.remembers
        || s.diskFails
        || epoch != g.configEpoch()
        || later
        || g.settings.copies() == 0) {
      return false;
    }
    NodeAddress known = g.known(s.names, node);
    g.attachments().leaving.remove(known);
    g.attachments().removed.remove(known);
    if (g.attachments().nodes.add(known)) {
      WatchedNode n = g.node(known);
      boolean identified = n != null && n.link.up() && n.isKnownProcess();
      g.attachments().firstAttached.put(known, identified ? n.runId() : "");
      s.persist();
    }
    return true;
  }

  public void onReply(Group g, CoreInput.AttachAnswered in) {
    PeerNode peer = s.peers.get(in.peer().address());
    NodeAddress node = g.known(s.names, in.node());
    JoinRequest request = g.attachments().pending.get(node);
    if (request == null || peer == null || in.epoch() != g.configEpoch()) {
      return;
    }
    if (in.agreed()) {
      request.agreed.add(peer);
    }
    decide(g, node, request);
  }

  private void decide(Group g, NodeAddress node, JoinRequest request) {
    SyncReplicaSet a = g.attachments();
    boolean ours =
        a.nodes.contains(node) && g.election.leaderEpoch() <= g.configEpoch() && !s.diskFails;
    if ((ours ? 1 : 0) + request.agreed.size() >= s.majority(g)) {
      a.agreed.add(node);
      a.refusedSince = Times.NEVER;
    } else if (!ours || request.command == null || !isSettledByMinority(g)) {
      return;
    }
    a.pending.remove(node);
    if (request.command != null && isStillValid(g, node, request)) {
      agreed.add(request.command);
      s.act(request.command);
    }
  }

  /**
   * Whether an operator has chosen the master while no majority of the voters is reachable. Default
   * writes need a replica, so the choice would otherwise not restore them. The other voters are
   * asked about the replica when they return.
   */
  private boolean isSettledByMinority(Group g) {
    long reachable = 1 + g.opinions.keySet().stream().filter(peer -> peer.link.up()).count();
    return g.defaultCopies.isApplied()
        && SettleEpochs.is(g.configEpoch())
        && reachable < s.majority(g);
  }

  private boolean isStillValid(Group g, NodeAddress node, JoinRequest request) {
    WatchedNode n = g.node(node);
    return n != null
        && n.link.up()
        && n.link.connectedAt() == request.connectedAt
        && s.now - request.since <= TIMEOUT_MILLIS;
  }

  /** Called on each tick. Retries the pending requests, and drops those that have timed out. */
  public void onTick(Group g) {
    if (!g.countsCopies()) {
      return;
    }
    SyncReplicaSet a = g.attachments();
    a.pending
        .entrySet()
        .removeIf(e -> s.now - e.getValue().since > TIMEOUT_MILLIS && giveUp(g, e.getKey()));
    for (Map.Entry<NodeAddress, JoinRequest> e : a.pending.entrySet()) {
      if (s.now - e.getValue().askedAt >= RETRY_MILLIS) {
        e.getValue().askedAt = s.now;
        g.opinions.keySet().stream()
            .filter(p -> !e.getValue().agreed.contains(p))
            .forEach(p -> ask(g, p, e.getKey()));
      }
    }
  }

  /**
   * Called after an INFO of the master. Requests agreement for replicas that connected on their
   * own.
   */
  public void read(Group g) {
    SyncReplicaSet a = g.attachments();
    if (g.countsCopies() && !g.failingOver() && g.master().reportsMaster() && !g.master().sDown()) {
      for (NodeAddress node : connectedReplicas(s, g)) {
        if (!a.agreed.contains(node)
            && !a.pending.containsKey(node)
            && AcknowledgingMembers.include(s, g, node)) {
          ask(g, node, null);
        }
      }
    }
  }

  /**
   * Called after a promotion. A switchover detaches no replica, so the target's own replicas can
   * acknowledge writes without a command. They are stored and reported with the first replicas that
   * count as caught up, so every leader that relies on those also waits for these.
   */
  public static void promoted(CoreState s, Group g) {
    if (g.failover().handover() == null) {
      return;
    }
    ReplicationStatus target = Objects.requireNonNull(g.failover().chosen());
    List<NodeAddress> listed =
        target.info().replicas().stream().map(a -> g.known(s.names, a)).toList();
    for (WatchedNode r : g.replicas.values()) {
      boolean follows =
          r.link.up() && !r.reportsMaster() && target.address().equals(r.reportedMaster());
      if (r.member()
          && (follows || listed.contains(r.address()))
          && AcknowledgingMembers.include(s, g, r.address())) {
        g.attachments().nodes.add(r.address());
      }
    }
  }

  /**
   * The replicas that can acknowledge writes now: those that the master lists, and those that it
   * lists under a translated address.
   */
  static Set<NodeAddress> connectedReplicas(CoreState s, Group g) {
    Set<NodeAddress> connected = new TreeSet<>();
    for (NodeAddress listed : g.master().info().replicas()) {
      WatchedNode n = g.node(g.known(s.names, listed));
      if (n != null
          && !DefaultCopiesRule.isUncounted(g, n)
          && !AddressAliasRule.isTranslated(g, n, s.now)
          && !StreamReaderRule.isIgnored(s, g, n.address())) {
        connected.add(n.address());
      }
      if (n != null && AddressAliasRule.isUnreachable(g, n)) {
        g.linkedReplicas().forEach(r -> connected.add(r.address()));
      }
    }
    return connected;
  }

  /** Lets the failover send the command again if it is still needed. */
  private boolean giveUp(Group g, NodeAddress node) {
    SyncReplicaSet a = g.attachments();
    a.refusedSince = a.refusedSince == Times.NEVER ? s.now : a.refusedSince;
    g.failover().resendReconf(g.node(node));
    return true;
  }

  /** Describes why acknowledged writes may not survive a failover now; empty if they would. */
  public static String obstacle(Group g) {
    int copies = g.settings.copies();
    int matching = 1;
    for (Map.Entry<PeerNode, PeerNode.Opinion> e : g.opinions.entrySet()) {
      SyncReplicaReport theirs = e.getValue().copies;
      if (theirs != null && theirs.copies() != copies) {
        NodeAddress voter = e.getKey().target.address();
        return "'copies' is "
            + theirs.copies()
            + " on monitor "
            + voter
            + " but "
            + copies
            + " here";
      }
      matching += theirs == null ? 0 : 1;
    }
    return matching <= g.opinions.size() / 2 ? ProtocolText.COPIES_UNREPORTED : "";
  }
}
