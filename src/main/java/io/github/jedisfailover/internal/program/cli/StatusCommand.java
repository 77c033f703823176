package io.github.jedisfailover.internal.program.cli;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.program.cli.console.CliEnvironment;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.Json;
import io.github.jedisfailover.internal.program.cli.console.Terminal;
import io.github.jedisfailover.internal.program.cli.console.Wrapped;
import io.github.jedisfailover.internal.program.cli.deployment.Collector;
import io.github.jedisfailover.internal.program.cli.deployment.ConnectionOptions;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentAccess;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentReader;
import io.github.jedisfailover.internal.program.doctor.Doctor;
import io.github.jedisfailover.internal.program.doctor.Facts;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Who is what at the moment. */
@Command(
    name = "status",
    description = {
      "Shows the nodes with their roles and lag, and each monitor's view.",
      "Changes nothing. Exits with status 1 if there is a current problem."
    },
    mixinStandardHelpOptions = true,
    footer = {
      "",
      "Examples:",
      "  jedis-failover status --sentinels 10.0.1.1:26379",
      "  jedis-failover status --nodes 10.0.0.1:6379,10.0.0.2:6379 --watch",
      "  jedis-failover status -s m1:26379 -m orders --json"
    })
final class StatusCommand implements Callable<Integer> {
  private static final int LONGEST_WATCH_SECONDS = 3_600;

  private final CliEnvironment around;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Option(names = "--json", description = "Print one JSON object per line instead of text.")
  private boolean json;

  @Option(
      names = {"-w", "--watch"},
      arity = "0..1",
      fallbackValue = "2",
      paramLabel = "SECONDS",
      description = "Refresh at this interval until Ctrl-C (default: 2).")
  private Integer watch;

  StatusCommand(CliEnvironment around) {
    this.around = around;
  }

  @Override
  public Integer call() {
    if (watch != null && (watch < 1 || watch > LONGEST_WATCH_SECONDS)) {
      throw new IllegalArgumentException(
          "--watch must be 1.." + LONGEST_WATCH_SECONDS + " (seconds), was " + watch);
    }
    DeploymentAccess target = DeploymentReader.read(connection, around.environment());
    try (Collector collector = new Collector(target)) {
      int status = show(collector, watch != null);
      while (watch != null && !nobodyReads() && DaemonThreads.pause(watch * 1_000L)) {
        status = show(collector, true);
      }
      return status;
    }
  }

  private int show(Collector collector, boolean again) {
    Facts facts = collector.look();
    Terminal terminal = around.terminal();
    if (json) {
      terminal.out().println(Json.text(StatusJson.of(facts)));
    } else {
      if (again) {
        terminal.clear();
      }
      StatusText.lines(facts, terminal).forEach(terminal.out()::println);
      terminal.remark(collector.others(facts));
      if (!collector.undecided().isEmpty()) {
        terminal.out().flush();
        terminal.err().println(Wrapped.text(collector.undecided(), "", ""));
        terminal.err().flush();
      }
      if (again && !terminal.interactive()) {
        terminal.out().println();
      }
    }
    terminal.out().flush();
    return exit(facts);
  }

  /** As behind {@code | head}. */
  private boolean nobodyReads() {
    return around.terminal().out().checkError();
  }

  static int exit(Facts facts) {
    if (!facts.heard()) {
      return Exit.UNREACHABLE;
    }
    return Doctor.acute(facts).isEmpty() ? Exit.FINE : Exit.FINDINGS;
  }
}
