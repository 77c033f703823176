package io.github.jedisfailover.internal.program.cli.settle;

import io.github.jedisfailover.internal.program.cli.console.ServerProblem;
import io.github.jedisfailover.internal.program.cli.console.Table;
import io.github.jedisfailover.internal.program.cli.console.Terminal;
import io.github.jedisfailover.internal.program.cli.console.Wrapped;
import io.github.jedisfailover.internal.program.cli.deployment.NodeOrigins;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Describes each node's data for the operator who has to choose the master. */
@NullMarked
final class SettleText {
  private static final String UNKNOWN = "-";
  private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm:ss");
  private static final DateTimeFormatter EARLIER = DateTimeFormatter.ofPattern("MM-dd HH:mm");

  private final Facts facts;
  private final NodeOrigins origins;
  private final Instant now;

  /** The nodes that are not foreign, and are not suspected of it. */
  private final Facts own;

  SettleText(Facts facts, NodeOrigins origins, Instant now) {
    this.facts = facts;
    this.origins = origins;
    this.now = now;
    List<NodeFacts> identified =
        SettleChecks.withoutForeign(facts).nodes().stream()
            .filter(node -> !origins.unidentified().contains(node.address()))
            .toList();
    own = new Facts(facts.group(), identified, facts.monitors());
  }

  /** The nodes that the operator should choose from. The last master comes first. */
  List<NodeAddress> suggested() {
    Optional<NodeFacts> last = lastMaster();
    if (last.filter(this::isBestChoice).isPresent()) {
      return List.of(last.get().address());
    }
    List<NodeFacts> datasets = DivergedDatasets.different(own);
    return (datasets.isEmpty() ? own.answering() : datasets) // All may be empty.
        .stream()
            .map(NodeFacts::address)
            .sorted(Comparator.comparing(node -> !origins.lastMaster().equals(Optional.of(node))))
            .toList();
  }

  private Optional<NodeFacts> lastMaster() {
    return own.answering().stream()
        .filter(node -> origins.lastMaster().equals(Optional.of(node.address())))
        .findFirst();
  }

  /**
   * Offsets cannot be compared after a restart from append-only files, but the master's file has
   * received each write first. A node that has kept running may have writes that this file has
   * lost, and another master may have accepted later ones.
   */
  private boolean isBestChoice(NodeFacts last) {
    boolean hasFile = last.info().number("aof_enabled").orElse(0) == 1;
    boolean hasData = last.info().keys().orElse(0) > 0;
    return DivergedDatasets.losers(last, own).stream()
        .allMatch(
            other ->
                hasFile
                    && hasData
                    && !other.master()
                    && !origins.survivors().contains(other.address())
                    && !DivergedDatasets.hasAllOf(other, last));
  }

  private Optional<String> describeLastMaster() {
    Optional<NodeFacts> last = lastMaster();
    if (last.isEmpty()) {
      return facts
          .named()
          .filter(address -> facts.master().isEmpty() || origins.unidentified().contains(address))
          .map(
              address ->
                  "The last master was at "
                      + address
                      + ". No reachable server is known to be that node.");
    }
    boolean decisive =
        isBestChoice(last.get()) && !DivergedDatasets.losers(last.get(), own).isEmpty();
    return Optional.of(
        last.get().address()
            + " is the last recorded master."
            + (decisive ? " Choose it, unless its files were damaged or replaced." : ""));
  }

  List<String> lines(List<String> risks, Terminal terminal) {
    List<String> lines = new ArrayList<>();
    List<String> rows = table().lines();
    lines.add(terminal.strong(rows.get(0)));
    lines.addAll(rows.subList(1, rows.size()));
    lines.add("");
    facts.activeElection().stream()
        .flatMap(election -> election.registers().stream())
        .filter(r -> facts.isForeign(r.node()) && facts.identify(r.node()).equals(r.node()))
        .map(r -> r.node() + " is foreign, because " + r.whyForeign() + ".")
        .forEach(line -> lines.add(Wrapped.text(line, "", "")));
    SettleChecks.withoutForeign(facts).answering().stream()
        .map(NodeFacts::address)
        .filter(origins.unidentified()::contains)
        .map(node -> node + " is not suggested, because it has no election state of this group.")
        .forEach(line -> lines.add(Wrapped.text(line, "", "")));
    List<NodeFacts> datasets = DivergedDatasets.different(own);
    if (datasets.size() == 1) {
      lines.add(
          Wrapped.text(
              datasets.get(0).address() + " has all the data of the other reachable nodes.",
              "",
              ""));
    } else if (datasets.size() > 1) {
      String names = datasets.stream().map(n -> "" + n.address()).collect(Collectors.joining(", "));
      lines.add(Wrapped.text("These nodes may each have data that others lack: " + names, "", ""));
    }
    describeLastMaster().ifPresent(line -> lines.add(Wrapped.text(line, "", "")));
    risks.forEach(r -> lines.add(terminal.bad(Wrapped.text(r, "! ", "  "))));
    lines.add("");
    if (suggested().isEmpty()) {
      lines.add("Nothing was changed. No reachable node is known to belong to this group.");
      return lines;
    }
    lines.add("Nothing was changed. To make a node the master, run the command below.");
    lines.add("It first saves data that exists only on other nodes to the current directory.");
    suggested().forEach(node -> lines.add("  " + facts.settle().command(node)));
    if (!facts.settle().remark().isEmpty()) {
      lines.add(Wrapped.text("Note: " + facts.settle().remark() + ".", "", "  "));
    }
    return lines;
  }

  private Table table() {
    Table table =
        new Table(2, "NODE", "ROLE", "KEYS", "OFFSET", "STARTED", "WRITTEN UNTIL", "SAVED");
    for (NodeFacts node : facts.nodes()) {
      String name = node.address().toString();
      if (!node.answered()) {
        table.row(name, ServerProblem.text(node.refuses(), node.problem()));
        continue;
      }
      table.row(
          name,
          node.master() ? "master" : "replica",
          text(node.info().keys()),
          text(node.info().written()),
          time(started(node)),
          node.master() || node.info().linkUp() ? "now" : time(replicatedUntil(node)),
          time(saved(node)));
    }
    return table;
  }

  private static String text(OptionalLong number) {
    return number.isPresent() ? "" + number.getAsLong() : UNKNOWN;
  }

  private OptionalLong started(NodeFacts node) {
    return ago(node.info().uptimeSeconds());
  }

  /** When the replica lost the link to its master; empty if it has had none since its start. */
  private OptionalLong replicatedUntil(NodeFacts node) {
    OptionalLong down = node.info().linkDownSeconds();
    return down.orElse(-1) < 0 ? OptionalLong.empty() : ago(down);
  }

  private static OptionalLong saved(NodeFacts node) {
    return node.info().number("rdb_last_save_time");
  }

  private OptionalLong ago(OptionalLong seconds) {
    return seconds.isPresent()
        ? OptionalLong.of(now.getEpochSecond() - seconds.getAsLong())
        : seconds;
  }

  private String time(OptionalLong epochSecond) {
    if (epochSecond.isEmpty()) {
      return UNKNOWN;
    }
    var zone = ZoneId.systemDefault();
    var at = Instant.ofEpochSecond(epochSecond.getAsLong()).atZone(zone);
    boolean today = at.toLocalDate().equals(now.atZone(zone).toLocalDate());
    return (today ? TODAY : EARLIER).format(at);
  }

  /** The content of the table for {@code --json}. */
  List<Map<String, @Nullable Object>> json() {
    return facts.nodes().stream().map(this::json).toList();
  }

  private Map<String, @Nullable Object> json(NodeFacts node) {
    Map<String, @Nullable Object> one = new LinkedHashMap<>();
    one.put("address", node.address().toString());
    one.put("answered", node.answered());
    if (!node.answered()) {
      one.put("problem", node.problem());
      return one;
    }
    one.put("role", node.master() ? "master" : "replica");
    one.put("keys", number(node.info().keys()));
    one.put("offset", number(node.info().written()));
    one.put("startedAt", instant(started(node)));
    one.put("copiedUntil", instant(replicatedUntil(node)));
    one.put("savedAt", instant(saved(node)));
    return one;
  }

  private static @Nullable Long number(OptionalLong number) {
    return number.isPresent() ? (Long) number.getAsLong() : null;
  }

  private static @Nullable String instant(OptionalLong epochSecond) {
    return epochSecond.isPresent()
        ? Instant.ofEpochSecond(epochSecond.getAsLong()).toString()
        : null;
  }
}
