package io.github.jedisfailover.internal.monitor.core.safety;

import io.github.jedisfailover.internal.monitor.core.decision.ReplicationStatus;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Which of the seeds is the master, from their own words; pure. */
public final class BootRule {
  private BootRule() {}

  /**
   * The outcome.
   *
   * @param master {@code null} if it cannot be told
   * @param reason what to tell people
   * @param certain whether there is no other master among the seeds
   */
  public record Decision(NodeAddress master, String reason, boolean certain) {
    /**
     * The reason for a group that no monitor watches, and in which settle therefore cannot work.
     */
    public String reasonWithoutMonitors() {
      return reason.replace(Readiness.SETTLE, "run it on the node that has the newest data");
    }
  }

  /**
   * @param answers INFO of the seeds that answered
   */
  public static Decision decide(Map<NodeAddress, InfoReport> answers) {
    Map<NodeAddress, InfoReport> sorted = servers(answers);

    if (sorted.isEmpty()) {
      return new Decision(null, "no node answers", true);
    }
    List<NodeAddress> masters =
        sorted.keySet().stream().filter(a -> sorted.get(a).master()).toList();
    if (masters.size() == 1) {
      return new Decision(masters.get(0), "the only node with role master", true);
    }
    return masters.isEmpty() ? fromReplicas(sorted) : fromSeveral(masters, sorted);
  }

  /**
   * For seeds that name no master. A single voter is not believed: it may have missed a failover,
   * and would gain a majority through the voter that copies it.
   */
  public static Decision fromVoters(List<NodeAddress> named, int allVoters, Decision ofSeeds) {
    int needed = Math.min(allVoters / 2 + 1, allVoters - 1);
    return named.stream()
        .filter(master -> Collections.frequency(named, master) >= needed)
        .findFirst()
        .map(master -> new Decision(master, "the other voters name it", false))
        .orElse(ofSeeds);
  }

  /** Whether a monitor without a record would find that a node has writes that another lacks. */
  public static boolean isAhead(
      NodeAddress node, InfoReport info, NodeAddress other, InfoReport otherInfo) {
    return status(node, info).isAheadOf(status(other, otherInfo));
  }

  private static ReplicationStatus status(NodeAddress node, InfoReport info) {
    return new ReplicationStatus(node, info, info.masterAddress(), true, true, GroupRecord.NONE);
  }

  /** Each of them once, though two seeds may lead to one. */
  private static Map<NodeAddress, InfoReport> servers(Map<NodeAddress, InfoReport> answers) {
    Map<NodeAddress, InfoReport> sorted = new TreeMap<>(answers);
    Set<String> runIds = new HashSet<>();
    sorted.values().removeIf(words -> !words.runId().isEmpty() && !runIds.add(words.runId()));
    return sorted;
  }

  private static Decision fromSeveral(
      List<NodeAddress> masters, Map<NodeAddress, InfoReport> answers) {
    Map<NodeAddress, Integer> followers = new HashMap<>();
    for (NodeAddress master : masters) {
      long count =
          answers.entrySet().stream()
              .filter(e -> !e.getValue().master())
              .filter(e -> follows(e.getKey(), e.getValue(), master, answers.get(master)))
              .count();
      followers.put(master, (int) count);
    }
    return most(
        followers,
        "most replicas follow it",
        "several nodes say role master and none has more replicas than the others: "
            + masters
            + ". Unless they are shards, make all but one of them replicas with REPLICAOF, which deletes their data",
        false);
  }

  /** By either side's word: seeds may be named by host name where nodes use addresses. */
  private static boolean follows(
      NodeAddress replica, InfoReport words, NodeAddress master, InfoReport mastersWords) {
    return master.equals(words.masterAddress()) || mastersWords.replicas().contains(replica);
  }

  private static Decision fromReplicas(Map<NodeAddress, InfoReport> answers) {
    Map<NodeAddress, Integer> named = new HashMap<>();
    answers.forEach(
        (node, info) -> {
          NodeAddress master = info.masterAddress();
          // A replica that has received its master's address names itself.
          if (master != null && !master.equals(CoreAction.Detach.NOBODY) && !master.equals(node)) {
            named.merge(master, 1, Integer::sum);
          }
        });
    boolean aside =
        answers.values().stream().anyMatch(w -> CoreAction.Detach.NOBODY.equals(w.masterAddress()));
    if (named.isEmpty() && aside) {
      return new Decision(
          null,
          "no node is a master or names one, because the nodes wait for a role (REPLICAOF 127.0.0.1 1)."
              + " In a new group, run REPLICAOF NO ONE on one node. Otherwise "
              + Readiness.SETTLE,
          true);
    }
    return most(
        named,
        "most replicas name it",
        "no node says role master and the replicas name different ones: " + named.keySet(),
        true);
  }

  private static Decision most(
      Map<NodeAddress, Integer> votes, String why, String whyNot, boolean certain) {
    int best = votes.values().stream().mapToInt(Integer::intValue).max().orElse(0);
    List<NodeAddress> winners = votes.keySet().stream().filter(a -> votes.get(a) == best).toList();
    boolean one = winners.size() == 1;
    return new Decision(one ? winners.get(0) : null, one ? why : whyNot, certain);
  }
}
