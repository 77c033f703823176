package io.github.jedisfailover.internal.monitor.core.durability;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.safety.AddressAliasRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.internal.monitor.core.state.SyncReplicaSet;
import io.github.jedisfailover.internal.monitor.core.state.SyncReplicaSet.Consent;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Where copies are counted, a replica confirms writes as soon as it copies the master. So an order
 * that has it do so waits until a majority of the voters has stored that it may, and none of those
 * has voted for a later leader: whoever leads next asks a majority, and hears of it.
 */
@NullMarked
public final class SyncReplicaJoinRule {
  /** Clients of every release compare the obstacle with this text, so it must not change. */
  static final String STARTING = "most voters have not told yet what they count";

  private static final long RETRY = 200;

  /** Longest wait for voters: an order is given while what has led to it still holds. */
  private static final long PATIENCE = 1_000;

  private final CoreState s;

  /** Of this step: a majority has agreed to them. */
  private final Set<CoreAction> agreed = Collections.newSetFromMap(new IdentityHashMap<>());

  public SyncReplicaJoinRule(CoreState state) {
    this.s = state;
  }

  /** After each input: holds back orders that nobody has agreed to. */
  public void holdBack() {
    if (s.actions.isEmpty() && agreed.isEmpty()) {
      return;
    }
    List<CoreAction> orders = new ArrayList<>(0);
    for (CoreAction action : s.actions) {
      Target.Redis target = targetOf(action);
      Group g = target == null ? null : s.groups.get(target.master());
      if (g != null && g.countsCopies() && !agreed.contains(action)) {
        orders.add(action);
      }
    }
    agreed.clear();
    s.actions.removeAll(orders);
    for (CoreAction order : orders) {
      Target.Redis target = targetOf(order);
      ask(s.groups.get(target.master()), target.address(), order);
    }
  }

  /** The node that a command attaches to a master; {@code null} for any other action. */
  private static Target.Redis targetOf(CoreAction action) {
    if (action instanceof CoreAction.MakeReplicaOf order) {
      return order.target();
    } else if (action instanceof CoreAction.Follow order
        && !CoreAction.Detach.NOBODY.equals(order.master())) {
      return order.target();
    }
    return null;
  }

  private void ask(Group g, NodeAddress node, CoreAction order) {
    WatchedNode n = g.node(node);
    long connectedAt = n == null ? Times.NEVER : n.link.connectedAt();
    Consent consent = new Consent(order, connectedAt, s.now);
    g.attachments().open.put(node, consent);
    agrees(g, g.configEpoch(), node);
    g.opinions.keySet().forEach(peer -> ask(g, peer, node));
    decide(g, node, consent);
  }

  private void ask(Group g, PeerNode peer, NodeAddress node) {
    if (peer.link.up()) {
      NodeAddress shown = s.names.shown(node);
      s.act(new CoreAction.AskAttach(peer.target, g.name(), g.configEpoch(), shown));
    }
  }

  /**
   * This voter's own word, to be told once it is stored.
   *
   * @param epoch of the configuration that whoever asks has
   */
  public boolean agrees(Group g, long epoch, NodeAddress node) {
    boolean later = g.election.leaderEpoch() > epoch; // who leads there counts without this replica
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
      s.persist();
    }
    return true;
  }

  public void told(Group g, CoreInput.AttachAnswered in) {
    PeerNode peer = s.peers.get(in.peer().address());
    NodeAddress node = g.known(s.names, in.node());
    Consent consent = g.attachments().open.get(node);
    if (consent == null || peer == null || in.epoch() != g.configEpoch()) {
      return;
    }
    if (in.agreed()) {
      consent.agreed.add(peer);
    }
    decide(g, node, consent);
  }

  private void decide(Group g, NodeAddress node, Consent consent) {
    SyncReplicaSet a = g.attachments();
    boolean ours =
        a.nodes.contains(node) && g.election.leaderEpoch() <= g.configEpoch() && !s.diskFails;
    if ((ours ? 1 : 0) + consent.agreed.size() < s.majority(g)) {
      return;
    }
    a.open.remove(node);
    a.agreed.add(node);
    a.refusedSince = Times.NEVER;
    if (isStillRight(g, node, consent)) {
      agreed.add(consent.order);
      s.act(consent.order);
    }
  }

  private boolean isStillRight(Group g, NodeAddress node, Consent consent) {
    WatchedNode n = g.node(node);
    return consent.order != null
        && n != null
        && n.link.up()
        && n.link.connectedAt() == consent.connectedAt
        && s.now - consent.since <= PATIENCE;
  }

  /** With each tick: asks again. */
  public void look(Group g) {
    if (!g.countsCopies()) {
      return;
    }
    SyncReplicaSet a = g.attachments();
    a.open.entrySet().removeIf(e -> s.now - e.getValue().since > PATIENCE && giveUp(g, e.getKey()));
    for (Map.Entry<NodeAddress, Consent> e : a.open.entrySet()) {
      if (s.now - e.getValue().askedAt >= RETRY) {
        e.getValue().askedAt = s.now;
        g.opinions.keySet().stream()
            .filter(p -> !e.getValue().agreed.contains(p))
            .forEach(p -> ask(g, p, e.getKey()));
      }
    }
  }

  /** After an INFO of the master: asks for replicas that have connected by themselves. */
  public void read(Group g) {
    SyncReplicaSet a = g.attachments();
    if (g.countsCopies() && !g.failingOver() && g.master().reportsMaster() && !g.master().sDown()) {
      for (NodeAddress node : connectedReplicas(s, g)) {
        if (!a.agreed.contains(node) && !a.open.containsKey(node)) {
          ask(g, node, null);
        }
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
      if (n != null && !AddressAliasRule.isTranslated(g, n, s.now)) {
        connected.add(n.address());
      }
      if (n != null && AddressAliasRule.isUnreachable(g, n)) {
        g.linkedReplicas().forEach(r -> connected.add(r.address()));
      }
    }
    return connected;
  }

  /** The order is given again if there still is a reason. */
  private boolean giveUp(Group g, NodeAddress node) {
    SyncReplicaSet a = g.attachments();
    a.refusedSince = a.refusedSince == Times.NEVER ? s.now : a.refusedSince;
    g.failover().resendReconf(g.node(node));
    return true;
  }

  /** Why confirmed writes are not safe now, for people; empty if they are. */
  public static String obstacle(Group g) {
    int copies = g.settings.copies();
    int alike = 1;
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
      alike += theirs == null ? 0 : 1;
    }
    return alike <= g.opinions.size() / 2 ? STARTING : "";
  }
}
