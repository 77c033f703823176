package io.github.jedisfailover.internal.program.cli;

import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.program.cli.console.CliEnvironment;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import io.github.jedisfailover.internal.program.cli.console.Json;
import io.github.jedisfailover.internal.program.cli.console.Wrapped;
import io.github.jedisfailover.internal.program.cli.deployment.Collector;
import io.github.jedisfailover.internal.program.cli.deployment.ConnectionOptions;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentAccess;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentReader;
import io.github.jedisfailover.internal.program.cli.deployment.LeaderSettings;
import io.github.jedisfailover.internal.program.cli.deployment.TemporaryLeader;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Pauses or resumes the failovers of a group that uses node election. */
@NullMarked
abstract class PauseCommand implements Callable<Integer> {
  private final CliEnvironment cli;
  private final boolean pauses;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Option(names = "--json", description = "Print one JSON object instead of text.")
  private boolean json;

  @Command(
      name = "pause",
      description = {
        "Stops automatic failovers of a group with node election, until resume.",
        "The leader still attaches nodes and follows a manual promotion. switchover and settle"
            + " still work.",
        "A master that restarts with its data may lack acknowledged writes, so a replica replaces"
            + " it. In a group without copies, it keeps its role, even if its append-only file is"
            + " outdated."
      },
      mixinStandardHelpOptions = true,
      footer = {"", "Examples:", "  jedis-failover pause --nodes 10.0.0.1:6379"})
  static final class Pause extends PauseCommand {
    Pause(CliEnvironment cli) {
      super(cli, true);
    }
  }

  @Command(
      name = "resume",
      description = {
        "Allows automatic failovers again after pause.",
        "If the master is down, the next leader replaces it."
      },
      mixinStandardHelpOptions = true,
      footer = {"", "Examples:", "  jedis-failover resume --nodes 10.0.0.1:6379,10.0.0.2:6379"})
  static final class Resume extends PauseCommand {
    Resume(CliEnvironment cli) {
      super(cli, false);
    }
  }

  private PauseCommand(CliEnvironment cli, boolean pauses) {
    this.cli = cli;
    this.pauses = pauses;
  }

  @Override
  public Integer call() {
    DeploymentAccess target = DeploymentReader.read(connection, cli.environment());
    String usage =
        name() + " needs a group with node election. Sentinels and voters must be stopped instead.";
    if (!target.monitors().isEmpty()) {
      throw new ExitException(Exit.USAGE, usage);
    }
    try (Collector collector = new Collector(target)) {
      ElectionFacts election = LeaderSettings.require(target, collector.look(), collector, usage);
      ElectionFacts.Stored stored =
          election
              .stored()
              .filter(any -> election.missing().isEmpty())
              .orElseThrow(
                  () ->
                      new ExitException(
                          Exit.REFUSED,
                          "Too few nodes answer and have the election state. In a new group, start a client first. Otherwise run status."));
      // An interrupted command may have left the change on only some of the nodes.
      try (TemporaryLeader leader =
          new TemporaryLeader(LeaderSettings.of(target, collector, election, List.of()))) {
        leader.order(new Order.Pause(pauses));
      }
      print(election.group(), stored.paused() != pauses);
      if (pauses && stored.copies() > 0) {
        warnOfRestart();
      }
    }
    return Exit.FINE;
  }

  private String name() {
    return pauses ? "pause" : "resume";
  }

  private void warnOfRestart() {
    String warning =
        "Warning: Run a switchover before you restart the master. Otherwise a replica replaces it"
            + " when it returns with its data. If it returns without them, or whenUncertain is"
            + " strict, writes block until you run resume. Then resume before you restart a replica.";
    cli.terminal().err().println(Wrapped.text(warning, "", "  "));
    cli.terminal().err().flush();
  }

  private void print(String group, boolean changed) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("command", name());
    all.put("group", group);
    all.put("status", Exit.FINE);
    all.put("paused", pauses);
    all.put("changed", changed);
    String state =
        pauses
            ? "failovers are paused. A failed master is not replaced until you run resume."
            : changed ? "failovers are resumed." : "failovers were not paused.";
    cli.terminal()
        .out()
        .println(json ? Json.text(all) : Wrapped.text(group + ": " + state, "", "  "));
    cli.terminal().out().flush();
  }
}
