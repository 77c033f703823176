package io.github.jedisfailover.internal.program.cli;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitDelay;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import io.github.jedisfailover.internal.program.cli.console.Terminal;
import io.github.jedisfailover.internal.program.cli.deployment.Collector;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentAccess;
import io.github.jedisfailover.internal.program.cli.deployment.LeaderSettings;
import io.github.jedisfailover.internal.program.cli.deployment.ReplicaCatchUp;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;

/** A switchover in a group that uses node election, by a client that takes the lead for it. */
@NullMarked
final class ElectionSwitchover {
  /** This client must lead until it has disconnected the former master's clients. */
  private static final long DISMISSAL_MILLIS = Times.DISMISSAL + 500;

  private ElectionSwitchover() {}

  static Change run(
      DeploymentAccess target, Optional<NodeAddress> wanted, Terminal terminal, boolean json) {
    try (Collector collector = new Collector(target)) {
      Facts facts = collector.look();
      ElectionFacts election =
          LeaderSettings.require(
              target,
              facts,
              collector,
              "switchover needs --sentinels, because the monitors perform it. For a group without monitors, use promote.");
      NodeAddress from = master(facts, election);
      Optional<NodeAddress> next = wanted.map(node -> Collector.identify(facts, node));
      Map<String, String> settings = LeaderSettings.of(target, collector, election, List.of());
      if (election.members().size() >= LeaderSettings.FEWEST_NODES
          && settings.getOrDefault("nodes", "").split(",").length < LeaderSettings.FEWEST_NODES) {
        throw new ExitException(
            Exit.REFUSED,
            "Fewer than three nodes are left, because another server has taken a member's address. Run status.");
      }
      try (RedisFailoverClient client = GapProbe.client(settings).build()) {
        AtomicReference<GapProbe.Gap> gap = new AtomicReference<>();
        ExitDelay.during(
            terminal,
            "switchover",
            () -> {
              gap.set(SwitchoverCommand.measure(client, Optional.of(from), next, json));
              DaemonThreads.pause(DISMISSAL_MILLIS);
            });
        NodeAddress to = SwitchoverCommand.newMaster(client);
        List<NodeAddress> missing = ReplicaCatchUp.missing(collector, List.of(from), to);
        return new Change(
            "switchover",
            facts.group(),
            Optional.of(from),
            to,
            Objects.requireNonNull(gap.get()),
            missing);
      }
    }
  }

  /** Without these checks, the new leader could start a failover and exit in the middle of it. */
  private static NodeAddress master(Facts facts, ElectionFacts election) {
    if (election.stored().isEmpty() || !election.missing().isEmpty()) {
      throw new ExitException(
          Exit.REFUSED,
          facts
              .settle()
              .complete(
                  "Too few nodes answer and have the election state. In a new group, start a client first. Otherwise run status. If the missing nodes will not return, run jedis-failover settle."));
    }
    return facts
        .master()
        .map(NodeFacts::address)
        .orElseThrow(
            () -> new ExitException(Exit.REFUSED, "The master is unavailable. Run status."));
  }
}
