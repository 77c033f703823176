package io.github.jedisfailover.internal.program.cli;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.PromoteOption;
import io.github.jedisfailover.internal.base.text.SettleAdvice;
import io.github.jedisfailover.internal.program.cli.console.CliEnvironment;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitDelay;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import io.github.jedisfailover.internal.program.cli.console.Terminal;
import io.github.jedisfailover.internal.program.cli.console.Wrapped;
import io.github.jedisfailover.internal.program.cli.deployment.Collector;
import io.github.jedisfailover.internal.program.cli.deployment.ConnectionOptions;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentAccess;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentReader;
import io.github.jedisfailover.internal.program.cli.deployment.ReplicaCatchUp;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A change of the master by hand, where nobody monitors the nodes. */
@Command(
    name = "promote",
    description = {
      "Promotes a replica manually in a group that has no monitors.",
      "If the master is running, no write is lost. If it has failed, the command"
          + " requires its most advanced replica, and refuses while the master may"
          + " still be running."
    },
    mixinStandardHelpOptions = true,
    footer = {
      "",
      "Examples:",
      "  jedis-failover promote 10.0.0.2:6379 --nodes 10.0.0.1:6379,10.0.0.2:6379",
      "  jedis-failover promote 10.0.0.2:6379 --nodes 10.0.0.2:6379 --force"
    })
final class PromoteCommand implements Callable<Integer> {

  private final CliEnvironment around;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Parameters(paramLabel = "HOST:PORT", description = "The replica that becomes the master.")
  private String replica;

  @Option(
      names = "--force",
      description = "Promote even if a check fails. Writes that the replica lacks are lost.")
  private boolean force;

  @Option(names = "--json", description = "Print one JSON object instead of text.")
  private boolean json;

  PromoteCommand(CliEnvironment around) {
    this.around = around;
  }

  @Override
  public Integer call() {
    NodeAddress next = NodeAddress.parse(replica);
    DeploymentAccess target = DeploymentReader.read(connection, around.environment());
    if (!target.monitors().isEmpty()) {
      throw new ExitException(
          Exit.USAGE,
          SettleAdvice.ofMonitors(target.group(), target.monitors())
              .with(target.connectionOptions(), "")
              .complete(
                  "promote is for groups without monitors and takes only --nodes. Monitors"
                      + " would undo the promotion. Use switchover. If too few monitors are running, run jedis-failover settle."));
    }
    try (Collector collector = new Collector(target)) {
      Facts before = collector.examine(Duration.ZERO);
      if (before.answering().isEmpty()) {
        throw new ExitException(Exit.UNREACHABLE, before.whyNoNodeAnswers());
      }
      unwatched(before);
      Change change = promote(target, before, Collector.identify(before, next), collector);
      change.tell(around.terminal(), json);
      if (isWatched(before) && !json) {
        String text =
            "Monitors watch these nodes. Clients use the new master only after a"
                + " majority of the monitors has accepted it. If no majority is running, run: "
                + before.settle().mention(next);
        Terminal terminal = around.terminal();
        terminal.out().println(terminal.doubtful(Wrapped.text(text, "! ", "  ")));
        terminal.out().flush();
      }
      if (before.activeElection().flatMap(ElectionFacts::stored).isPresent() && !json) {
        String text =
            "These nodes use node election, and their record still names the former master. Unless status shows the new one, run: "
                + before.settle().mention(next);
        around.terminal().out().println(around.terminal().doubtful(Wrapped.text(text, "! ", "  ")));
        around.terminal().out().flush();
      }
      return Exit.FINE;
    }
  }

  private static boolean isWatched(Facts facts) {
    return watched(facts).isPresent();
  }

  private static Optional<NodeFacts> watched(Facts facts) {
    return facts.answering().stream().filter(n -> n.access().watchers().orElse(0) > 0).findFirst();
  }

  private void unwatched(Facts facts) {
    if (facts.activeElection().filter(ElectionFacts::hasClients).isPresent() && !force) {
      throw new ExitException(
          Exit.REFUSED,
          "Clients manage these nodes by node election, and could undo a manual promotion. Use switchover. "
              + facts
                  .settle()
                  .complete("If too few nodes are running, run jedis-failover settle."));
    }
    Optional<NodeFacts> watched = watched(facts);
    if (watched.isPresent() && !force) {
      throw new ExitException(
          Exit.REFUSED,
          watched.get().address()
              + " is watched by "
              + watched.get().access().watchers().getAsLong()
              + " monitors, which would undo a manual promotion. Use switchover. "
              + facts
                  .settle()
                  .complete("If too few monitors are running, run jedis-failover settle."));
    }
  }

  private Change promote(
      DeploymentAccess target, Facts before, NodeAddress next, Collector collector) {
    PromoteOption[] options =
        force ? new PromoteOption[] {PromoteOption.FORCE} : new PromoteOption[0];
    boolean masterLives = before.master().isPresent();
    try (RedisFailoverClient client = client(target, before, masterLives)) {
      Runnable change = () -> whole(() -> client.promote(next, options));
      GapProbe.Gap gap =
          masterLives
              ? GapProbe.during(client, change)
              : GapProbe.unmeasured("the old master was already down", change);
      return new Change(
          "promote",
          target.group(),
          old(before),
          next,
          gap,
          ReplicaCatchUp.missing(collector, known(before), next));
    }
  }

  /** Ctrl-C between its orders to the new and to the old master would leave two masters. */
  private void whole(Runnable promotion) {
    ExitDelay.during(around.terminal(), "promotion", promotion);
  }

  private static List<NodeAddress> known(Facts facts) {
    return facts.nodes().stream().map(NodeFacts::address).toList();
  }

  /** Of a dead one its replicas tell. */
  private static Optional<NodeAddress> old(Facts before) {
    return before
        .master()
        .map(NodeFacts::address)
        .or(() -> before.replicas().stream().flatMap(r -> before.masterOf(r).stream()).findFirst());
  }

  private static RedisFailoverClient client(
      DeploymentAccess target, Facts facts, boolean masterLives) {
    return GapProbe.client(target.settings())
        .nodes(known(facts).toArray(NodeAddress[]::new))
        .staticNodes()
        .startTimeout(masterLives ? Duration.ofSeconds(10) : Duration.ZERO)
        .build();
  }
}
