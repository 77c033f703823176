package io.github.jedisfailover.internal.discovery.staticnodes;

import io.github.jedisfailover.internal.discovery.NodeWord;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What static nodes said last, and what they are to do. Guarded by its owner; no I/O. */
final class StaticBoard {
  private final Map<NodeAddress, NodeWord> answers = new HashMap<>();
  private final Set<NodeAddress> asked = new HashSet<>();
  private final Set<NodeAddress> silent = new HashSet<>();

  /** Since a promotion: who has to follow the master, and does not say so yet. */
  private final Set<NodeAddress> followers = new HashSet<>();

  private final Set<String> histories = new HashSet<>();
  private NodeAddress demoted;
  private long turn;
  private List<NodeAddress> nodes;
  private StaticRule.Known known = StaticRule.Known.NOTHING;
  private TopologySnapshot offered = TopologySnapshot.UNKNOWN;

  StaticBoard(List<NodeAddress> nodes) {
    this.nodes = nodes;
  }

  List<NodeAddress> nodes() {
    return nodes;
  }

  boolean isNode(NodeAddress node) {
    return nodes.contains(node);
  }

  /** Whether it did not answer when it was asked last. */
  boolean isSilent(NodeAddress node) {
    return silent.contains(node);
  }

  StaticRule.Known known() {
    return known;
  }

  /** Changes with the group and its master: what was said in an earlier one counts no more. */
  long turn() {
    return turn;
  }

  /** What people should look at; empty if nothing, or before all nodes were asked once. */
  String trouble() {
    return asked.containsAll(nodes) ? StaticRule.trouble(servers(), known) : "";
  }

  private Map<NodeAddress, NodeWord> servers() {
    List<NodeAddress> names = new ArrayList<>();
    Stream.of(known.master(), demoted).filter(Objects::nonNull).forEach(names::add);
    return StaticRule.servers(answers, names);
  }

  /** The master stays if it is among them. */
  void nodes(List<NodeAddress> others) {
    turn++;
    nodes = List.copyOf(others);
    answers.keySet().retainAll(nodes);
    asked.retainAll(nodes);
    silent.retainAll(nodes);
    followers.retainAll(nodes);
    if (known.master() != null && !nodes.contains(known.master())) {
      known = StaticRule.Known.NOTHING;
    }
  }

  /**
   * @param asking the turn when the node was asked
   * @return what is to be offered; empty if nothing changed, or before all nodes were asked once:
   *     several may call themselves a master
   */
  Optional<TopologySnapshot> told(NodeAddress node, Optional<NodeWord> word, long asking) {
    if (asking != turn || !nodes.contains(node)) {
      return Optional.empty();
    }
    asked.add(node);
    answers.remove(node);
    silent.add(node);
    word.ifPresent(
        w -> {
          answers.put(node, w);
          silent.remove(node);
        });
    return asked.containsAll(nodes) ? offer() : Optional.empty();
  }

  private Optional<TopologySnapshot> offer() {
    known = StaticRule.believe(servers(), known);
    Map<NodeAddress, NodeWord> servers = servers();
    List<NodeAddress> named = new ArrayList<>(nodes);
    named.removeIf(node -> answers.containsKey(node) && !servers.containsKey(node));
    List<NodeView> views = StaticRule.views(named, servers, known);
    if (views.equals(offered.nodes())) {
      return Optional.empty();
    }
    long sequence = offered.version().sequence() + 1;
    Optional<TopologySnapshot> next =
        Optional.of(new TopologySnapshot(new TopologySnapshot.Version(0, sequence), views));
    offered = next.get(); // Nothing may fail once it counts as offered.
    return next;
  }

  /**
   * @param before what was believed when the promotion began; another look may have seen it since
   * @param word what it says now; empty if it does not answer
   * @param demoteOld whether the old master has to follow too
   * @return empty also if it is no node of the group any more
   */
  Optional<TopologySnapshot> promoted(
      NodeAddress target, StaticRule.Known before, Optional<NodeWord> word, boolean demoteOld) {
    if (!nodes.contains(target)) {
      return Optional.empty();
    }
    turn++;
    NodeAddress old = before.master();
    Optional<NodeWord> master = word.filter(NodeWord::master);
    histories.clear();
    histories.add(before.history());
    master.ifPresent(w -> histories.add(w.formerHistory()));
    histories.remove("");
    demoted = demoteOld ? old : null;
    followers.clear();
    followers.addAll(nodes);
    followers.remove(target);
    if (!demoteOld) {
      followers.remove(old);
    }
    answers.remove(old); // what they said before counts no more
    answers.remove(target);
    known = new StaticRule.Known(target, master.map(NodeWord::history).orElse(""));
    master.ifPresent(w -> answers.put(target, w));
    return offer();
  }

  /** Who says another thing than is believed. */
  List<Opinions.Dissent> dissents() {
    List<Opinions.Dissent> dissents = new ArrayList<>();
    Map<NodeAddress, NodeWord> servers = servers();
    for (NodeAddress node : nodes) {
      NodeWord word = servers.get(node);
      if (word == null || known.master() == null) {
        continue;
      }
      NodeAddress copied = word.info().masterAddress();
      if (node.equals(known.master())) {
        if (!word.master()) {
          dissents.add(new Opinions.Dissent(node.toString(), "reports the role replica"));
        }
      } else if (word.master()) {
        dissents.add(new Opinions.Dissent(node.toString(), "reports the role master"));
      } else if (copied != null && !copied.equals(known.master())) {
        dissents.add(new Opinions.Dissent(node.toString(), "replicates from " + copied));
      }
    }
    return dissents;
  }

  /** Reports each server that is a master besides the known one. */
  Opinions.Outlook outlook() {
    if (known.master() == null) {
      return Opinions.Outlook.GOOD;
    }
    Map<NodeAddress, NodeWord> servers = servers();
    List<NodeAddress> others =
        servers.keySet().stream()
            .filter(node -> !node.equals(known.master()) && servers.get(node).master())
            .toList();
    return Opinions.Outlook.GOOD.withSecondMasters(others, known.master());
  }

  /** The master that this node has to be told to follow. */
  Optional<NodeAddress> wantedMaster(NodeAddress node) {
    NodeWord word = answers.get(node);
    boolean masterAnswers = answers.containsKey(known.master());
    if (word == null || !masterAnswers || !followers.contains(node)) {
      return Optional.empty(); // before the master's word this may be the master, by another name
    }
    if (!servers().containsKey(node)) {
      followers.remove(node); // the master itself, or another follower, by another name
      return Optional.empty();
    }
    if (!node.equals(demoted) && !StaticRule.isCopy(word, nodes, histories)) {
      return Optional.empty();
    }
    boolean follows = !word.master() && known.master().equals(word.info().masterAddress());
    if (follows && known.history().equals(word.history())) {
      followers.remove(node); // it arrived; what somebody does with it from here on is meant
    }
    // The same history alone is no arrival: a replica of the old master has it too, one node late.
    return follows ? Optional.empty() : Optional.of(known.master());
  }
}
