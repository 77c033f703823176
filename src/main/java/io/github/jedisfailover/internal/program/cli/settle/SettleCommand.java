package io.github.jedisfailover.internal.program.cli.settle;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.base.text.SettleAdvice;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.program.cli.console.CliEnvironment;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitDelay;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import io.github.jedisfailover.internal.program.cli.console.Json;
import io.github.jedisfailover.internal.program.cli.deployment.Collector;
import io.github.jedisfailover.internal.program.cli.deployment.ConnectionOptions;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentAccess;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentReader;
import io.github.jedisfailover.internal.program.cli.deployment.LeaderSettings;
import io.github.jedisfailover.internal.program.cli.deployment.NodeOrigins;
import io.github.jedisfailover.internal.program.cli.deployment.ReplicaCatchUp;
import io.github.jedisfailover.internal.program.cli.deployment.TemporaryLeader;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.MonitorFacts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The {@code settle} command, with which an operator forces a master if the monitors cannot choose
 * one.
 */
@Command(
    name = "settle",
    description = {
      "Shows the data on each node, or forces a node to be the master.",
      "Use it if too few monitors are left, if the monitors wait for a node that will not return,"
          + " or after restoring a backup. Data that exists only on other"
          + " nodes is saved to a file first. Without a node argument, nothing is changed."
    },
    mixinStandardHelpOptions = true,
    footer = {
      "",
      "To restore the saved keys without overwriting existing ones, run:",
      "  redis-cli -h HOST -p PORT --pipe < FILE",
      "",
      "Examples:",
      "  jedis-failover settle --sentinels 10.0.1.1:26379",
      "  jedis-failover settle 10.0.0.2:6379 --sentinels 10.0.1.1:26379",
      "  jedis-failover settle --nodes 10.0.0.2:6379   (with node election)"
    })
@NullMarked
public final class SettleCommand implements Callable<Integer> {
  /** The read timeout while data is saved, which must suffice for a large value. */
  private static final int DUMP_TIMEOUT_MILLIS = 60_000;

  private final CliEnvironment cli;
  private final MonotonicClock clock = MonotonicClock.SYSTEM;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Parameters(
      arity = "0..1",
      paramLabel = "HOST:PORT",
      description = "The node that becomes the master and whose data is kept.")
  private @Nullable String node;

  @Option(
      names = "--save-to",
      paramLabel = "DIRECTORY",
      defaultValue = ".",
      description = "Where to save the other nodes' data (default: the current directory).")
  private Path directory = Path.of(".");

  @Option(
      names = "--force",
      description = "Continue even if a check fails or data cannot be saved.")
  private boolean force;

  @Option(names = "--json", description = "Print one JSON object instead of text.")
  private boolean json;

  public SettleCommand(CliEnvironment cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() {
    DeploymentAccess named = DeploymentReader.read(connection, cli.environment());
    NodeAddress next = node == null ? null : NodeAddress.parse(node);
    try (Collector collector = new Collector(named, next)) {
      Facts facts = collector.look();
      DeploymentAccess target =
          named.monitors().isEmpty()
              ? elected(named, facts, collector, next)
              : monitored(facts, collector);
      List<String> risks = new ArrayList<>(SettleChecks.risks(facts, named.groupNamed()));
      if (next == null) {
        show(target, facts, collector.origins(), risks);
        return Exit.FINE;
      }
      next = facts.identify(next);
      check(facts, next);
      if (!collector.whyRejected(next).isEmpty()) {
        risks.add(
            "%s may not be a node of this group, because %s. Its data replaces the group's data."
                .formatted(next, collector.whyRejected(next)));
      }
      List<DataFile.Saved> saved = save(target, facts, next, risks);
      settle(target, facts, next, saved, risks, collector);
      return Exit.FINE;
    }
  }

  private static DeploymentAccess elected(
      DeploymentAccess named, Facts facts, Collector collector, @Nullable NodeAddress next) {
    LeaderSettings.require(
        named,
        facts,
        collector,
        "Node election is not active on these nodes. A group that is new or has lost its election state needs --node-election, and one with voting monitors needs --sentinels. Run %s. For a group without automatic failover, use promote."
            .formatted(
                next == null
                    ? facts.settle().complete(SettleAdvice.COMMAND)
                    : facts.settle().mention(next)));
    return named.of(facts.group());
  }

  private static DeploymentAccess monitored(Facts facts, Collector collector) {
    DeploymentAccess target = collector.watched(facts);
    if (facts.watching().isEmpty()) {
      throw new ExitException(
          Exit.UNREACHABLE,
          "No monitor that watches '"
              + target.group()
              + "' is reachable. Start at least one application that hosts a monitor.");
    }
    return target;
  }

  private void show(DeploymentAccess target, Facts facts, NodeOrigins origins, List<String> risks) {
    SettleText text = new SettleText(facts, origins, clock.wallNow());
    if (json) {
      Map<String, Object> all = new LinkedHashMap<>();
      all.put("command", "settle");
      all.put("group", target.group());
      all.put("status", Exit.FINE);
      all.put("nodes", text.json());
      all.put("risks", risks);
      origins.lastMaster().ifPresent(master -> all.put("lastMaster", master.toString()));
      all.put("suggested", text.suggested().stream().map(NodeAddress::toString).toList());
      cli.terminal().out().println(Json.text(all));
    } else {
      text.lines(risks, cli.terminal()).forEach(cli.terminal().out()::println);
    }
    cli.terminal().out().flush();
  }

  private void check(Facts facts, NodeAddress next) {
    NodeFacts chosen = chosen(facts, next);
    SettleChecks.impossible(chosen)
        .or(() -> SettleChecks.foreign(facts, next))
        .ifPresent(SettleCommand::refuse);
    if (!force) {
      SettleChecks.objection(facts, chosen)
          .ifPresent(reason -> refuse(reason + ". To continue anyway, add --force."));
    }
  }

  private static NodeFacts chosen(Facts facts, NodeAddress next) {
    return facts.nodes().stream()
        .filter(n -> n.address().equals(next))
        .findFirst()
        .orElseThrow(
            () ->
                new ExitException(
                    Exit.USAGE,
                    "Unknown node. Use one of the addresses that the monitors know: "
                        + known(facts)));
  }

  private static void refuse(String reason) {
    throw new ExitException(Exit.REFUSED, reason);
  }

  /**
   * @param risks receives an entry for each node whose data {@code --force} leaves unsaved
   */
  private List<DataFile.Saved> save(
      DeploymentAccess target, Facts facts, NodeAddress next, List<String> risks) {
    List<DataFile.Saved> saved = new ArrayList<>();
    try (BriefTalks connections =
        new BriefTalks(
            new LinkConfig(
                target.nodeLogin(),
                ProtocolText.COMMAND_LINE_NAME,
                target.timeoutMillis(),
                DUMP_TIMEOUT_MILLIS))) {
      for (NodeFacts loser :
          DivergedDatasets.losers(chosen(facts, next), SettleChecks.withoutForeign(facts))) {
        try {
          saved.add(DataFile.save(connections, loser, directory, clock));
        } catch (JedisException | UncheckedIOException e) {
          String reason = e instanceof JedisException j ? Connections.reason(j) : e.getMessage();
          if (!force) {
            refuse(
                "Nothing was changed, because the data on "
                    + loser.address()
                    + " would be lost and cannot be saved: "
                    + reason
                    + ". To continue without saving it, add --force.");
          }
          risks.add("The data on " + loser.address() + " was not saved and is lost: " + reason);
        }
      }
    }
    return saved;
  }

  private void settle(
      DeploymentAccess target,
      Facts before,
      NodeAddress next,
      List<DataFile.Saved> saved,
      List<String> risks,
      Collector collector) {
    long start = clock.millis();
    ChosenNode chosen = new ChosenNode(collector, known(before), chosen(before, next));
    Runnable report =
        () -> {
          chosen.awaitMasterRole();
          long tookMillis = clock.millis() - start;
          List<NodeAddress> notFollowing = ReplicaCatchUp.missing(collector, known(before), next);
          if (!notFollowing.isEmpty()) {
            chosen.awaitMasterRole(); // They may follow a node that has replaced it meanwhile.
          }
          List<NodeAddress> unreachable =
              before.nodes().stream().filter(n -> !n.answered()).map(NodeFacts::address).toList();
          new SettleResult(
                  target.group(),
                  before.named(),
                  next,
                  tookMillis,
                  saved,
                  risks,
                  unreachable,
                  notFollowing)
              .print(cli.terminal(), json);
        };
    if (target.monitors().isEmpty()) {
      ElectionFacts election = before.election().orElseThrow();
      try (TemporaryLeader leader =
          new TemporaryLeader(
              LeaderSettings.of(target, collector, election, joining(target, before, next)))) {
        Order order =
            new Order.Settle(election.group(), LeaderSettings.address(target, collector, next));
        ExitDelay.during(
            cli.terminal(),
            "change of the master",
            () -> leader.order(order, chosen::repeatsAfter));
        report.run();
      }
    } else {
      new SettleRequest(target)
          .send(before.watching().stream().map(MonitorFacts::address).toList(), next);
      report.run();
    }
  }

  /**
   * Returns the nodes that must become members. A group with a majority needs no further member for
   * a new master, which may be a temporary server.
   */
  private static List<NodeAddress> joining(DeploymentAccess target, Facts facts, NodeAddress next) {
    List<NodeAddress> nodes = known(SettleChecks.withoutForeign(facts));
    ElectionFacts.Stored stored = facts.election().orElseThrow().stored().orElse(null);
    if (stored == null) {
      return nodes;
    }
    List<NodeAddress> given = target.nodes().stream().map(facts::identify).toList();
    boolean intact = stored.committed() && stored.nodes().size() >= LeaderSettings.FEWEST_NODES;
    return nodes.stream()
        .filter(node -> node.equals(next) || given.contains(node))
        .filter(node -> !intact || !node.equals(next) && !stored.nodes().contains(node))
        .toList();
  }

  private static List<NodeAddress> known(Facts facts) {
    return facts.nodes().stream().map(NodeFacts::address).toList();
  }
}
