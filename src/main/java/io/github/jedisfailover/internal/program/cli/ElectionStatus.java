package io.github.jedisfailover.internal.program.cli;

import io.github.jedisfailover.internal.monitor.election.register.AnnouncedSettings;
import io.github.jedisfailover.internal.program.cli.console.Table;
import io.github.jedisfailover.internal.program.cli.console.Wrapped;
import io.github.jedisfailover.internal.program.doctor.Doctor;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts.Stored;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.Finding;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.internal.program.doctor.Rule;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The part of {@code status} that describes node election, as text and as JSON. */
@NullMarked
record ElectionStatus(Facts facts, ElectionFacts election) {
  Table table() {
    Table table = new Table(4, "NODE", "REGISTER", "MEMBER", "SAVED");
    for (NodeFacts node : facts.nodes()) {
      NodeAddress address = node.address();
      String member = election.members().contains(address) ? "yes" : "no";
      table.row(
          address.toString(),
          election.state(address).word(),
          election.stored().isEmpty() ? "-" : member,
          election.saved(address).map(saved -> saved ? "yes" : "no").orElse("-"));
    }
    return table;
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("Leader: " + leader());
    lines.add("Participants: " + Objects.toString(participants(), "unknown"));
    election
        .stored()
        .ifPresent(
            stored ->
                lines.add(
                    "Record: term %s, copies %s, %s"
                        .formatted(
                            stored.term(),
                            stored.copies(),
                            stored.committed() ? "committed" : "not confirmed by a majority")));
    if (!election.leader().settings().isEmpty()) {
      lines.add(
          Wrapped.text(
              AnnouncedSettings.text(election.leader().settings()), "Leader's settings: ", "  "));
    }
    for (Finding finding : Doctor.examine(facts)) {
      if (finding.rule() == Rule.FAILOVER_LIMITED || finding.rule() == Rule.ELECTION_UNSEEN) {
        lines.add(Wrapped.text("Note: " + finding.what() + " " + finding.mend(), "", "  "));
      }
    }
    history().ifPresent(history -> lines.addAll(history.lines()));
    return lines;
  }

  private Optional<HistoryStatus> history() {
    boolean tooOld =
        facts.nodes().stream()
            .filter(NodeFacts::answered)
            .allMatch(node -> node.info().version().startsWith("6."));
    return election
        .stored()
        .filter(any -> !tooOld)
        .map(stored -> new HistoryStatus(stored.history(), stored.epoch()));
  }

  private String leader() {
    if (election.suspended()) {
      return "none, because Sentinels or voting monitors manage the group";
    }
    return election
        .leader()
        .active()
        .map(active -> active ? election.leader().address().orElse("address unknown") : "none")
        .orElse("unknown");
  }

  private @Nullable Long participants() {
    return election.participants().isPresent() ? (Long) election.participants().getAsLong() : null;
  }

  Map<String, @Nullable Object> json() {
    Optional<Stored> stored = election.stored();
    Map<String, @Nullable Object> all = new LinkedHashMap<>();
    all.put("master", stored.map(Stored::master).orElse(null));
    all.put("epoch", stored.map(Stored::epoch).orElse(null));
    all.put("committed", stored.map(Stored::committed).orElse(null));
    all.put("term", stored.map(Stored::term).orElse(null));
    all.put("copies", stored.map(Stored::copies).orElse(null));
    all.put("members", stored.map(Stored::members).orElse(null));
    Map<NodeAddress, String> registers = new TreeMap<>();
    facts.nodes().forEach(n -> registers.put(n.address(), election.state(n.address()).word()));
    all.put("registers", registers);
    Map<NodeAddress, @Nullable Boolean> saved = new TreeMap<>();
    registers.keySet().forEach(node -> saved.put(node, election.saved(node).orElse(null)));
    all.put("saved", saved);
    all.put("leaderActive", election.leader().active().orElse(null));
    all.put("leader", election.leader().address().orElse(null));
    all.put("settings", election.leader().settings());
    all.put("participants", participants());
    all.put("suspended", election.suspended());
    all.put("paused", stored.map(Stored::paused).orElse(false));
    all.put("obstacles", facts.settle().complete(election.obstacles()));
    all.put("limits", facts.settle().complete(election.leader().limits()));
    all.put("unseen", election.rejected());
    all.put("history", history().map(HistoryStatus::json).orElse(List.of()));
    return all;
  }
}
