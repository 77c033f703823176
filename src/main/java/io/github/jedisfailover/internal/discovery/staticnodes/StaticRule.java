package io.github.jedisfailover.internal.discovery.staticnodes;

import io.github.jedisfailover.internal.discovery.NodeWord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.safety.BootRule;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Who is the master among nodes that nobody monitors; pure. */
final class StaticRule {
  private StaticRule() {}

  /**
   * What is believed so far.
   *
   * @param master {@code null} if nothing is
   * @param history its {@code master_replid}
   */
  record Known(NodeAddress master, String history) {
    static final Known NOTHING = new Known(null, "");
  }

  /**
   * What each server says, once: several of the nodes may be names of one. It goes by the first of
   * these names, if it has one of them.
   */
  static Map<NodeAddress, NodeWord> servers(
      Map<NodeAddress, NodeWord> answers, List<NodeAddress> first) {
    List<NodeAddress> order = new ArrayList<>(first);
    answers.keySet().stream().sorted().forEach(order::add);
    Map<NodeAddress, NodeWord> servers = new TreeMap<>();
    Set<String> runIds = new HashSet<>();
    for (NodeAddress node : order) {
      NodeWord word = answers.get(node);
      boolean known = word == null || servers.containsKey(node);
      if (!known && (word.info().runId().isEmpty() || runIds.add(word.info().runId()))) {
        servers.put(node, word);
      }
    }
    return servers;
  }

  /**
   * The master stays as long as it calls itself one, whoever else does: the other may be an old
   * master that came back. Without its word another one is followed only if it goes on from the
   * master's history, as a promoted replica does; a node that was started empty does not. Failing
   * that, a demoted master leads to the node from which it replicates.
   *
   * @param answers of the nodes that answered
   */
  static Known believe(Map<NodeAddress, NodeWord> answers, Known known) {
    if (known.master() == null) {
      return first(answers);
    }
    NodeWord own = answers.get(known.master());
    if (own != null && own.master()) {
      return new Known(known.master(), own.history());
    }
    List<NodeAddress> heirs =
        answers.entrySet().stream()
            .filter(e -> e.getValue().master())
            .filter(e -> e.getValue().descendsFrom(known.history()))
            .map(Map.Entry::getKey)
            .toList();
    List<NodeAddress> next = heirs.size() == 1 || own == null ? heirs : sourcesOf(own, answers);
    if (next.size() != 1) {
      return known;
    }
    return new Known(next.get(0), answers.get(next.get(0)).history());
  }

  /**
   * The masters from which a demoted master replicates. If it restarted before its demotion, no
   * node continues its replication ID. Once it has synchronized, it has the ID of its source, which
   * identifies that node even if the client knows it by another address.
   */
  private static List<NodeAddress> sourcesOf(NodeWord demoted, Map<NodeAddress, NodeWord> answers) {
    return answers.entrySet().stream()
        .filter(e -> e.getValue().master())
        .filter(
            e ->
                e.getKey().equals(demoted.info().masterAddress())
                    || demoted.info().linkUp() && e.getValue().descendsFrom(demoted.history()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static Known first(Map<NodeAddress, NodeWord> answers) {
    return Optional.ofNullable(decide(answers).master())
        .filter(m -> answers.containsKey(m) && answers.get(m).master())
        .map(m -> new Known(m, answers.get(m).history()))
        .orElse(Known.NOTHING);
  }

  /**
   * What the copies say of a master that has been silent since the start: believed if all that
   * answer name the same node and hold the same history. Any node that calls itself a master speaks
   * against it.
   */
  static Known presumed(Map<NodeAddress, NodeWord> answers) {
    Known said = null;
    for (NodeWord word : answers.values()) {
      Known one = new Known(word.info().masterAddress(), word.history());
      if (word.master() || one.master() == null || (said != null && !said.equals(one))) {
        return Known.NOTHING;
      }
      said = one;
    }
    return said == null ? Known.NOTHING : said;
  }

  private static BootRule.Decision decide(Map<NodeAddress, NodeWord> answers) {
    Map<NodeAddress, InfoReport> reports = new HashMap<>();
    answers.forEach((node, word) -> reports.put(node, word.info()));
    return BootRule.decide(reports);
  }

  /** What people should look at; empty if nothing. */
  static String trouble(Map<NodeAddress, NodeWord> answers, Known known) {
    if (known.master() == null && answers.isEmpty()) {
      return "no master is known: none of the nodes can be used";
    }
    if (known.master() == null) {
      BootRule.Decision decision = decide(answers);
      return decision.master() == null
          ? "no master is known: " + decision.reasonWithoutMonitors()
          : "no master is known: the replicas replicate from "
              + decision.master()
              + ", which is unreachable or not a master";
    }
    List<NodeAddress> others =
        answers.keySet().stream()
            .filter(n -> !n.equals(known.master()) && answers.get(n).master())
            .sorted()
            .toList();
    return others.isEmpty()
        ? ""
        : "the master is "
            + known.master()
            + ", but other nodes are masters too: "
            + others
            + ". If their data may be deleted, make them replicas with REPLICAOF";
  }

  /**
   * Whether a node that is to follow a new master loses nothing by it that is not a copy anyway: a
   * replica of the group, or an empty node. What else stands in the list by mistake keeps its data.
   *
   * @param former histories of the group, one of which its copies have
   */
  static boolean isCopy(NodeWord word, List<NodeAddress> nodes, Set<String> former) {
    if (word.master()) {
      return word.info().data().keys() == 0;
    }
    return nodes.contains(word.info().masterAddress()) || former.contains(word.history());
  }

  /** Reads go on from copies of the master's history while it is down. */
  static List<NodeView> views(
      List<NodeAddress> nodes, Map<NodeAddress, NodeWord> answers, Known known) {
    List<NodeView> views = new ArrayList<>();
    NodeWord own = known.master() == null ? null : answers.get(known.master());
    boolean masterLives = own != null && own.master();
    for (NodeAddress node : nodes) {
      NodeWord word = answers.get(node);
      if (node.equals(known.master())) {
        if (own == null || own.master()) {
          views.add(new NodeView(node, NodeRole.MASTER, own != null, true, false));
        }
      } else if (word == null) {
        views.add(new NodeView(node, NodeRole.REPLICA, false, false, false));
      } else if (!word.master()) {
        boolean copy = known.history().equals(word.history());
        boolean linked = copy && (word.info().linkUp() || !masterLives);
        views.add(new NodeView(node, NodeRole.REPLICA, true, linked, word.info().syncing()));
      }
    }
    return views;
  }
}
