package io.github.jedisfailover.internal.discovery.staticnodes;

import io.github.jedisfailover.internal.discovery.NodeWord;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What speaks against a promotion by hand; pure. */
final class ManualPromotionChecks {
  private ManualPromotionChecks() {}

  /** What no caller can wish for. */
  static Optional<String> impossible(
      NodeAddress target, Map<NodeAddress, NodeWord> answers, StaticRule.Known known) {
    NodeWord word = answers.get(target);
    if (word == null) {
      return Optional.of("NOGOODSLAVE " + target + " does not answer");
    }
    if (target.equals(known.master()) && word.master()) {
      return Optional.of("ERR " + target + " is the master already");
    }
    if (word.master()) {
      return Optional.of("NOGOODSLAVE " + target + " is a master, not a replica");
    }
    return Optional.empty();
  }

  /** What a caller may overrule, all of it: whoever does must know what it costs. */
  static List<String> doubts(
      NodeAddress target, Map<NodeAddress, NodeWord> answers, StaticRule.Known known) {
    NodeWord word = answers.get(target);
    NodeWord master = known.master() == null ? null : answers.get(known.master());
    boolean handsOver = master != null && master.master();
    List<String> doubts = new ArrayList<>();
    ofItsData(target, word, known).ifPresent(doubts::add);
    answers.forEach(
        (node, says) -> {
          if (says.master() && !node.equals(known.master())) {
            rival(node, says, word, known).ifPresent(doubts::add);
          } else if (!says.master() && !handsOver && says.history().equals(word.history())) {
            betterReason(target, word, node, says, known).ifPresent(doubts::add);
          }
        });
    return doubts;
  }

  private static Optional<String> ofItsData(
      NodeAddress target, NodeWord word, StaticRule.Known known) {
    if (word.info().syncing() || word.info().data().loading()) {
      return Optional.of("NOGOODSLAVE " + target + " is still loading its data");
    }
    if (known.master() == null) {
      return Optional.of(
          "NOGOODSLAVE no master is known, so the data of " + target + " cannot be verified");
    }
    return known.history().equals(word.history())
        ? Optional.empty()
        : Optional.of(
            "NOGOODSLAVE "
                + target
                + " does not have the replication ID of the master "
                + known.master());
  }

  /** Somebody else promoted it, and this client does not follow it yet. */
  private static Optional<String> rival(
      NodeAddress node, NodeWord says, NodeWord word, StaticRule.Known known) {
    String history = known.master() == null ? word.history() : known.history();
    return says.descendsFrom(history)
        ? Optional.of("ERR " + node + " has already been promoted from the same master")
        : Optional.empty();
  }

  /** A copy of the same data while the master does not answer. */
  private static Optional<String> betterReason(
      NodeAddress target, NodeWord word, NodeAddress node, NodeWord says, StaticRule.Known known) {
    if (says.info().linkUp()) {
      String master = known.master() == null ? "" : " " + known.master();
      return Optional.of(
          "ERR the master"
              + master
              + " does not answer, but its replica "
              + node
              + " has a connection to it: it may be alive");
    }
    long ahead = says.info().offset() - word.info().offset();
    return ahead > 0
        ? Optional.of(
            "NOGOODSLAVE "
                + node
                + " is ahead of "
                + target
                + " by "
                + ahead
                + " bytes of the replication stream")
        : Optional.empty();
  }
}
