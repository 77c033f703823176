package io.github.jedisfailover.internal.program.cli;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.internal.program.cli.console.CliEnvironment;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import io.github.jedisfailover.internal.program.cli.deployment.Collector;
import io.github.jedisfailover.internal.program.cli.deployment.ConnectionOptions;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentAccess;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentReader;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A planned change of the master, by the monitors. */
@Command(
    name = "switchover",
    description = {
      "Makes a replica the master through the monitors, without losing writes.",
      "Writes are paused until the replica has caught up. The command waits for"
          + " the switchover and prints how long writes were paused."
    },
    mixinStandardHelpOptions = true,
    footer = {
      "",
      "Redis Sentinels do not support --to, and their switchover can lose writes.",
      "",
      "Examples:",
      "  jedis-failover switchover --sentinels 10.0.1.1:26379",
      "  jedis-failover switchover --nodes 10.0.0.1:6379   (with node election)",
      "  jedis-failover switchover -s m1:26379 --to 10.0.0.2:6379 --json"
    })
final class SwitchoverCommand implements Callable<Integer> {
  private final CliEnvironment around;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Option(names = "--json", description = "Print one JSON object instead of text.")
  private boolean json;

  @Option(
      names = "--to",
      paramLabel = "HOST:PORT",
      description = "The replica to promote (default: the best one).")
  private String to;

  SwitchoverCommand(CliEnvironment around) {
    this.around = around;
  }

  @Override
  public Integer call() {
    DeploymentAccess named = DeploymentReader.read(connection, around.environment());
    Optional<NodeAddress> wanted = Optional.ofNullable(to).map(NodeAddress::parse);
    if (named.monitors().isEmpty()) {
      ElectionSwitchover.run(named, wanted, around.terminal(), json).tell(around.terminal(), json);
      return Exit.FINE;
    }
    DeploymentAccess target;
    try (Collector collector = new Collector(named)) {
      Facts facts = collector.look();
      target = collector.watched(facts);
      wanted = wanted.map(node -> Collector.identify(facts, node));
    }
    try (RedisFailoverClient client = client(target)) {
      Optional<NodeAddress> from = master(client);
      GapProbe.Gap gap = measure(client, from, wanted, json);
      NodeAddress now = newMaster(client);
      new Change("switchover", target.group(), from, now, gap, List.of())
          .tell(around.terminal(), json);
      return Exit.FINE;
    }
  }

  /**
   * Runs the switchover.
   *
   * @param json whether a refusal must keep the monitor's reply, which scripts compare
   */
  static GapProbe.Gap measure(
      RedisFailoverClient client,
      Optional<NodeAddress> from,
      Optional<NodeAddress> wanted,
      boolean json) {
    try {
      return GapProbe.during(
          client, () -> wanted.ifPresentOrElse(client::switchover, client::switchover));
    } catch (SwitchoverFailedException e) {
      boolean noCandidate = String.valueOf(e.getMessage()).contains("NOGOODSLAVE");
      if (!json && noCandidate && wanted.isPresent() && wanted.equals(from)) {
        throw new ExitException(
            Exit.REFUSED,
            wanted.get() + " is already the master. Name a replica with --to, or omit the option.");
      }
      throw e;
    }
  }

  static NodeAddress newMaster(RedisFailoverClient client) {
    return master(client)
        .orElseThrow(
            () ->
                new ExitException(
                    Exit.REFUSED,
                    "The new master was lost right after the switchover. Run status."));
  }

  private static Optional<NodeAddress> master(RedisFailoverClient client) {
    return client.topology().current().master().map(NodeView::address);
  }

  private static RedisFailoverClient client(DeploymentAccess target) {
    RedisFailoverClient.Builder builder =
        GapProbe.client(target.settings()).sentinels(target.monitors().toArray(NodeAddress[]::new));
    if (!target.nodes().isEmpty()) {
      builder.nodes(target.nodes().toArray(NodeAddress[]::new));
    }
    return builder.build();
  }
}
