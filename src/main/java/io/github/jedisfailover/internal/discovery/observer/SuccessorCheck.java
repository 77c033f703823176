package io.github.jedisfailover.internal.discovery.observer;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.discovery.NodeOrders;
import io.github.jedisfailover.internal.discovery.NodeWord;
import io.github.jedisfailover.internal.discovery.observer.ObserverRule.Belief;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import redis.clients.jedis.JedisClientConfig;

/**
 * Whether a node took over from another one, by what both say themselves. A promoted replica names
 * the history of its former master; an old master that somebody announces again does not. Thread-
 * safe.
 */
final class SuccessorCheck {
  /** A master that is well answers at once; the switch must not wait for one that hangs. */
  private static final int PATIENCE_MILLIS = 250;

  private final NodeOrders nodes;
  private final LastUnreachableNode silence;
  private volatile Heir last; // null before the first switch

  private record Heir(NodeAddress node, String history) {}

  SuccessorCheck(JedisClientConfig user, LastUnreachableNode silence) {
    this.silence = silence;
    nodes = new NodeOrders(user, "observer", PATIENCE_MILLIS);
  }

  /**
   * Also if the old master is silent, or says that it is one no more. It may be frozen, so it is
   * asked only if nothing else shows that the heir continues its history.
   *
   * @param before names the old master
   * @param news names the heir
   */
  boolean isProven(Belief before, Belief news) {
    Optional<NodeInfo> claim = nodes.askForRole(news.master()).filter(NodeInfo::master);
    if (claim.isEmpty()) {
      return false;
    }
    NodeAddress old = before.master();
    if (!wasReplicaOf(before, news.master(), claim.get().formerHistory())) {
      NodeWord heir = NodeWord.parse(claim.get().text());
      if (master(old).filter(other -> !heir.descendsFrom(other.history())).isPresent()) {
        return false;
      }
    } else if (news.replicas().stream().noneMatch(r -> r.address().equals(old) && r.reachable())) {
      noteSilence(old);
    }
    last = new Heir(news.master(), claim.get().history());
    return true;
  }

  /** Shortly after a switch the list of replicas is outdated, but the master's history is known. */
  private boolean wasReplicaOf(Belief before, NodeAddress heir, String formerHistory) {
    return !formerHistory.isEmpty()
        && (ElectionRule.linkedReplicas(before).contains(heir)
            || new Heir(before.master(), formerHistory).equals(last));
  }

  /** Whether it does not answer, or says that it is no master any more. */
  boolean isGone(NodeAddress old) {
    return master(old).isEmpty();
  }

  private Optional<NodeInfo> master(NodeAddress old) {
    Optional<NodeInfo> word = nodes.askForRole(old);
    if (word.isEmpty()) {
      noteSilence(old);
    }
    return word.filter(NodeInfo::master);
  }

  private void noteSilence(NodeAddress old) {
    if (silence.describe(old).isEmpty()) {
      silence.remember(old, "");
    }
  }

  void close() {
    nodes.close();
  }
}
