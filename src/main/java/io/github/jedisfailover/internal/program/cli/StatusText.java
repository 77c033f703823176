package io.github.jedisfailover.internal.program.cli;

import io.github.jedisfailover.internal.program.cli.console.ServerProblem;
import io.github.jedisfailover.internal.program.cli.console.Table;
import io.github.jedisfailover.internal.program.cli.console.Terminal;
import io.github.jedisfailover.internal.program.cli.console.Wrapped;
import io.github.jedisfailover.internal.program.doctor.Doctor;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.Finding;
import io.github.jedisfailover.internal.program.doctor.MonitorFacts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.internal.program.doctor.Rule;
import io.github.jedisfailover.internal.program.doctor.VerdictRules;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** The status as people read it. */
final class StatusText {
  private static final String UNKNOWN = "-";

  /** Findings that last until an operator acts. They are shown with their fix. */
  private static final Set<Rule> NEED_OPERATOR =
      Set.of(
          Rule.FAILOVER_PREVENTED,
          Rule.NODE_LEFT_OUT,
          Rule.QUORUM_UNREACHABLE,
          Rule.VOTES_WITHHELD,
          Rule.NO_LEADER,
          Rule.TOO_FEW_REGISTERS,
          Rule.REGISTER_FOREIGN,
          Rule.ANSWER_REFUSED);

  private StatusText() {}

  static List<String> lines(Facts facts, Terminal terminal) {
    List<String> lines = new ArrayList<>();
    lines.add(headline(facts, terminal));
    if (!facts.nodes().isEmpty()) {
      lines.add("");
      addTable(lines, nodes(facts), terminal);
    }
    if (!facts.monitors().isEmpty()) {
      lines.add("");
      addTable(lines, monitors(facts), terminal);
    }
    if (facts.election().isPresent()) {
      ElectionStatus election = new ElectionStatus(facts, facts.election().get());
      lines.add("");
      addTable(lines, election.table(), terminal);
      lines.add("");
      lines.addAll(election.lines());
    }
    for (Finding verdict : VerdictRules.of(facts).toList()) {
      lines.add("");
      lines.add(
          terminal.doubtful(
              Wrapped.text(verdict.where().get(0) + ": " + verdict.what(), "Note: ", "  ")));
      lines.add(Wrapped.text(verdict.mend(), "  -> ", "     "));
    }
    List<Finding> wrong = Doctor.acute(facts);
    if (!wrong.isEmpty()) {
      lines.add("");
    }
    for (Finding finding : wrong) {
      String problem = "! " + String.join(", ", finding.where()) + ": " + finding.what();
      lines.add(terminal.bad(Wrapped.text(problem, "", "  ")));
      if (NEED_OPERATOR.contains(finding.rule())) {
        lines.add(Wrapped.text(finding.mend(), "  -> ", "     "));
      }
    }
    return lines;
  }

  private static String headline(Facts facts, Terminal terminal) {
    StringBuilder line = new StringBuilder(facts.group()).append(": ");
    line.append(
        facts
            .master()
            .map(m -> terminal.good("master " + m.address()))
            .orElseGet(
                () ->
                    terminal.bad(
                        facts
                            .named()
                            .map(a -> "master " + a + " unavailable")
                            .orElse("no master"))));
    if (facts.epoch() >= 0) {
      line.append(", epoch ").append(facts.epoch());
    }
    if (!facts.monitors().isEmpty()) {
      long agree =
          facts.watching().stream()
              .filter(m -> m.masterAddress().equals(facts.named()) && m.opinion().equals("up"))
              .count();
      line.append(", ").append(agree).append(" of ").append(facts.monitors().size());
      line.append(" monitors see it up");
    }
    facts.activeElection().ifPresent(any -> line.append(", node election"));
    if (facts.isSingleServer()) {
      line.append(", single server without failover");
    }
    return line.toString();
  }

  private static void addTable(List<String> lines, Table table, Terminal terminal) {
    List<String> rows = table.lines();
    lines.add(terminal.strong(rows.get(0)));
    lines.addAll(rows.subList(1, rows.size()));
  }

  private static Table nodes(Facts facts) {
    Table table =
        new Table(3, "NODE", "ROLE", "LINK", "BEHIND", "LAG", "PRIORITY", "OFFSET", "VERSION");
    for (NodeFacts node : facts.nodes()) {
      String name = node.address().toString();
      if (!node.answered()) {
        table.row(name, ServerProblem.text(node.refuses(), node.problem()));
      } else if (node.master()) {
        boolean stray = facts.master().filter(m -> m != node).isPresent();
        table.row(
            name,
            stray ? "master?" : "master",
            UNKNOWN,
            UNKNOWN,
            UNKNOWN,
            UNKNOWN,
            "" + node.offset(),
            node.info().release());
      } else {
        table.row(
            name,
            "replica",
            link(node),
            known(facts.lagBytes(node), " B"),
            known(facts.lagSeconds(node), " s"),
            known(node.info().priority(), ""),
            "" + node.offset(),
            node.info().release());
      }
    }
    return table;
  }

  static String link(NodeFacts replica) {
    boolean syncing = replica.info().syncing().orElse(false);
    return syncing ? "sync" : replica.info().linkUp() ? "up" : "down";
  }

  private static String known(OptionalLong number, String unit) {
    return number.isPresent() ? number.getAsLong() + unit : UNKNOWN;
  }

  private static Table monitors(Facts facts) {
    Table table = new Table(3, "MONITOR", "ITS MASTER", "SAYS", "EPOCH", "QUORUM", "OF");
    for (MonitorFacts monitor : facts.monitors()) {
      String name = monitor.address().toString();
      if (!monitor.answered()) {
        table.row(name, ServerProblem.text(monitor.refuses(), monitor.problem()));
      } else if (!monitor.knowsGroup()) {
        table.row(name, "does not watch " + facts.group());
      } else {
        table.row(
            name,
            monitor.masterAddress().map(NodeAddress::toString).orElse(UNKNOWN),
            monitor.opinion() + (monitor.tilt() ? ", tilt" : ""),
            monitor.field("config-epoch"),
            monitor.field("quorum"),
            "" + monitor.monitors());
      }
    }
    return table;
  }
}
