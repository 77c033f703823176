package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.health.NodeHealth;
import io.github.jedisfailover.health.VoterHealth;
import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.base.text.SettleAdvice;
import io.github.jedisfailover.internal.client.pool.consumer.ConsumerLoad;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.internal.monitor.core.quorum.MasterDownReason;
import io.github.jedisfailover.metrics.PoolFigures;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** How a client is; pure. One per report. */
final class HealthRule {
  private static final Duration LONG_SWITCH = Duration.ofSeconds(10);

  private final Seen seen;
  private final List<String> down = new ArrayList<>();
  private final List<String> degraded = new ArrayList<>();

  private HealthRule(Seen seen) {
    this.seen = seen;
  }

  /**
   * What there is to judge.
   *
   * @param avoided the replicas that reads use only as their last choice
   * @param shared words on the shared connections of each node
   * @param consumers the blocking commands and subscriptions of each node
   * @param answersCalls whether calls reach the master although the monitor does not
   * @param inGrace whether an unavailable master may well be healthy: just after startup, a
   *     reconnect or a pause of this JVM. The log waits equally long
   * @param masterTrouble why the master is unavailable, to follow its address, or why none is
   *     known; empty if unknown
   * @param readsMiss what reads may miss, empty if nothing
   * @param outvoted how long {@link #isOutvoted} was so at each look
   */
  record Seen(
      String client,
      String masterName,
      Instant at,
      boolean closed,
      TopologySnapshot topology,
      Map<NodeAddress, AvoidReason> avoided,
      Opinions opinions,
      List<PoolFigures> pools,
      Map<NodeAddress, String> shared,
      Map<NodeAddress, ConsumerLoad> consumers,
      boolean answersCalls,
      boolean inGrace,
      String masterTrouble,
      String readsMiss,
      Duration outvoted) {}

  /**
   * Whether a majority of the voters names another master, from a later election than the one that
   * the client knows. Addresses alone may differ for good, as behind a NAT.
   */
  static boolean isOutvoted(TopologySnapshot topology, Opinions opinions) {
    return 2 * others(topology, opinions).size() > opinions.voters().size();
  }

  private static List<Opinions.Claim> others(TopologySnapshot topology, Opinions opinions) {
    Optional<NodeAddress> followed = topology.master().map(NodeView::address);
    return opinions.voters().stream()
        .map(Opinions.Voter::names)
        .filter(Objects::nonNull)
        .filter(c -> c.epoch() > topology.version().configEpoch())
        .filter(c -> followed.isPresent() && !followed.get().equals(c.master()))
        .toList();
  }

  static HealthReport judge(
      Seen seen, MasterCheck.Result checked, List<String> threadProblems, String blockedWrites) {
    HealthRule rule = new HealthRule(seen);
    if (!blockedWrites.isEmpty() && !seen.closed()) {
      rule.down.add("Writes are blocked, because " + blockedWrites + ".");
    }
    threadProblems.stream()
        .distinct()
        .forEach(
            problem -> rule.degraded.add(problem + ". If this persists, restart the application."));
    return rule.report(checked);
  }

  /** Returns 1 if a failed master would be replaced, 0 if not, and NaN without monitors. */
  static double failoverPossible(TopologySnapshot topology, Opinions opinions) {
    if (!opinions.electedByNodes() && opinions.voters().isEmpty()) {
      return Double.NaN;
    }
    boolean quorum = opinions.electedByNodes() || voting(opinions) >= needed(opinions);
    return quorum && hasReachableReplica(topology) && opinions.outlook().obstacles().isEmpty()
        ? 1
        : 0;
  }

  private static boolean hasReachableReplica(TopologySnapshot topology) {
    return topology.replicas().stream().anyMatch(NodeView::reachable);
  }

  private HealthReport report(MasterCheck.Result checked) {
    judgeMaster();
    seen.topology().master().ifPresent(master -> judgeAccess(master.address(), checked));
    judgeWhomItFollows();
    judgeReplicas(checked);
    judgeAvoided();
    judgeSynchronization(checked.replication());
    judgeVoters();
    judgeOutlook();
    judgeConsumers();
    List<String> reasons = new ArrayList<>(down);
    reasons.addAll(degraded);
    return new HealthReport(
        seen.client(),
        seen.masterName(),
        seen.at(),
        !down.isEmpty()
            ? HealthStatus.DOWN
            : degraded.isEmpty() ? HealthStatus.UP : HealthStatus.DEGRADED,
        SettleAdvice.ofMonitors(
                seen.masterName(),
                seen.opinions().voters().stream().map(Opinions.Voter::address).toList())
            .complete(reasons),
        seen.topology().version().configEpoch(),
        seen.topology().nodes().stream()
            .sorted(Comparator.comparing(NodeView::role).thenComparing(NodeView::address))
            .map(this::node)
            .toList(),
        seen.opinions().voters().stream().map(HealthRule::voter).toList());
  }

  private void judgeMaster() {
    Optional<NodeView> master = seen.topology().master();
    if (seen.closed()) {
      down.add("The client is closed.");
    } else if (master.isEmpty() && !seen.masterTrouble().isEmpty()) {
      down.add("Calls fail, because " + seen.masterTrouble() + ".");
    } else if (master.isEmpty() && seen.opinions().isSingleServer()) {
      down.add("The client has no usable server. Calls block until callTimeout and then fail.");
    } else if (master.isEmpty()) {
      down.add(
          "No master is known. Writes block until callTimeout and then fail. Check that"
              + (seen.opinions().voters().isEmpty() ? "" : " the monitors are running and that")
              + " a reachable node reports role:master in"
              + " INFO replication.");
    } else if (!master.get().reachable()) {
      String node = "Master " + master.get().address() + " ";
      String trouble = seen.masterTrouble().isEmpty() ? "is unavailable" : seen.masterTrouble();
      if (seen.answersCalls()) {
        degraded.add(
            node
                + "does not answer the monitor but still serves commands. Check the network"
                + " between them.");
      } else if (seen.inGrace()) {
        degraded.add(node + trouble + ". This has only just begun and may be transient.");
      } else {
        down.add(node + trouble + ". Writes block until a master is available. " + outlook());
      }
    }
  }

  private void judgeAccess(NodeAddress master, MasterCheck.Result checked) {
    if (!checked.connected()) {
      down.add("This client cannot use the master, because " + checked.rejection() + ".");
    } else if (!checked.rejection().isEmpty()) {
      degraded.add(
          "Open connections to the master work, but no new one can be opened, because "
              + checked.rejection()
              + ".");
    }
    if (checked.demoted()) {
      down.add(
          "Master %s rejects every write (READONLY), because it is a replica of %s. It has restarted as a replica, or was made one by hand. Do not promote it before you have compared its data with that of the other nodes."
              .formatted(
                  master,
                  checked
                      .replication()
                      .masterAddress()
                      .map(NodeAddress::toString)
                      .orElse("another server")));
    }
    if (checked.paused()) {
      degraded.add(
          "Master %s answers PING, but this client's writes have only timed out for at least %d s. %s"
              .formatted(
                  master,
                  PauseCheck.STALL.toSeconds(),
                  checked.replication().inFailover()
                      ? "It waits for a replica in a FAILOVER command. To cancel that, run FAILOVER ABORT on it."
                      : "Its writes are probably paused. If that is not intended, run CLIENT UNPAUSE on it."));
    }
    if (checked.writeErrors().contains(ServerError.OOM)) {
      degraded.add(
          "Master "
              + master
              + " rejects writes (OOM), because it has reached maxmemory. Raise maxmemory, delete keys, or choose a maxmemory-policy that deletes them.");
    }
    if (checked.writeErrors().contains(ServerError.MISCONF)) {
      degraded.add(
          "Master "
              + master
              + " rejects writes (MISCONF), because it cannot save to disk. Check its log and its free disk space, then run BGSAVE.");
    }
    if (checked.writeErrors().contains(ServerError.NOREPLICAS)) {
      down.add(
          "Master "
              + master
              + " rejects every write (NOREPLICAS), because fewer replicas are in sync than min-replicas-to-write requires. Start the replicas, or wait until they have synchronized.");
    }
  }

  private void judgeAvoided() {
    for (NodeView node : seen.topology().nodes()) {
      String role = node.role() == NodeRole.MASTER ? "Master " : "Replica ";
      avoided(node)
          .filter(reason -> reason.isFault() && !seen.closed())
          .ifPresent(
              reason -> degraded.add(role + node.address() + " " + reason.explanation() + "."));
    }
  }

  /** A replica that serves no reads at all is reported for that. */
  private Optional<AvoidReason> avoided(NodeView node) {
    return Optional.ofNullable(seen.avoided().get(node.address()))
        .filter(reason -> reason.appliesTo(node.role()) && node.fitForReads());
  }

  /** After a failover, a replica serves reads before it replicates from the new master. */
  private void judgeSynchronization(NodeInfo master) {
    List<NodeView> replicas = seen.topology().replicas();
    if (seen.closed() || replicas.stream().noneMatch(NodeView::fitForReads)) {
      return;
    }
    List<String> pending =
        replicas.stream()
            .filter(r -> r.reachable() && !r.fitForReads())
            .map(r -> r.address() + " " + stateOf(r))
            .toList();
    if (pending.isEmpty()) {
      pending =
          master.replicas().stream()
              .filter(r -> !"online".equals(r.state()))
              .map(r -> r.address() + " is in a full resynchronization")
              .toList();
    }
    if (pending.isEmpty() && master.master() && master.number("connected_slaves").orElse(1) == 0) {
      pending = List.of("none is connected to the master");
    }
    if (!pending.isEmpty()) {
      degraded.add(
          "Not all replicas are in sync ("
              + String.join("; ", pending)
              + "). Wait before you stop another node. If this persists, check the replicas' logs.");
    }
  }

  /** A switch is on its way to all for a moment. */
  private void judgeWhomItFollows() {
    if (seen.closed() || !isOutvoted(seen.topology(), seen.opinions())) {
      return;
    }
    List<Opinions.Claim> others = others(seen.topology(), seen.opinions());
    String what =
        "%d of %d monitors report %s as the master since epoch %d, but this client still uses %s"
            .formatted(
                others.size(),
                seen.opinions().voters().size(),
                others.get(0).master(),
                others.get(0).epoch(),
                seen.topology().master().orElseThrow().address());
    if (seen.outvoted().compareTo(LONG_SWITCH) < 0) {
      degraded.add(what + ". The client is about to switch.");
    } else {
      down.add(what + ". Its writes will be lost. Save the log and restart the application.");
    }
  }

  private String outlook() {
    if (seen.opinions().isSingleServer()) {
      return "No failover is possible, because it is the only address in 'nodes'.";
    }
    boolean needsVoters = !seen.opinions().electedByNodes();
    if (needsVoters && seen.opinions().voters().isEmpty()) {
      return "No monitor is known that could replace it. Restart the master, or promote a replica manually. A master that restarts without its data deletes the replicas' data too.";
    }
    if (needsVoters && voting(seen.opinions()) < needed(seen.opinions())) {
      boolean canSettle =
          hasReachableReplica(seen.topology())
              && seen.opinions().voters().stream().anyMatch(Opinions.Voter::answers);
      return "Too few monitors can vote for a failover. Start the missing monitors"
          + (canSettle ? ", or choose the master with jedis-failover settle." : ".");
    }
    if (seen.masterTrouble().contains(MasterDownReason.MAY_LACK_WRITES)) {
      return "The monitors promote a replica that is known to have these writes. If there is none,"
          + " as after a restart of all nodes, they choose the best data once all nodes answer. If"
          + " 'whenUncertain' is strict, an operator must choose with the settle command.";
    }
    return hasObstacles()
        ? "The monitors start a failover after downAfter, unless a problem below" + " prevents it."
        : "The monitors start a failover after downAfter.";
  }

  private boolean hasObstacles() {
    return !seen.opinions().outlook().obstacles().isEmpty();
  }

  private void judgeReplicas(MasterCheck.Result checked) {
    // A rejected login makes the master look unresponsive, and the replicas may reject it too.
    if (!seen.closed() && checked.connected() && !seen.readsMiss().isEmpty()) {
      degraded.add(seen.readsMiss());
    }
    List<NodeView> replicas = seen.topology().replicas();
    if (seen.closed()
        || seen.opinions().isSingleServer()
        || replicas.stream().anyMatch(NodeView::fitForReads)) {
      return;
    }
    String what = replicas.isEmpty() ? "No replica is known" : "No replica is healthy";
    List<String> why = replicas.stream().map(r -> r.address() + " " + stateOf(r)).toList();
    degraded.add(
        what
            + (why.isEmpty() ? "" : " (" + String.join("; ", why) + ")")
            + (replicas.stream().anyMatch(NodeView::reachable) && !hasObstacles()
                ? ". A failover may lose recent writes"
                : ". A failover has no candidate")
            + ", and only the master can serve reads. Start a replica or fix its replication.");
  }

  private void judgeVoters() {
    List<Opinions.Voter> voters = seen.opinions().voters();
    if (seen.closed()) {
      return;
    }
    for (Opinions.Voter voter : voters) {
      if (!voter.answers()) {
        degraded.add(
            name(voter)
                + " is unreachable ("
                + voter.says()
                + "). Start the application that hosts it, or check the firewall.");
      } else if (!voter.votes()) {
        degraded.add(name(voter) + " cannot vote: " + voter.says() + ".");
      }
    }
    degraded.addAll(seen.opinions().dangers());
    if (voters.isEmpty()) {
      return;
    }
    long voting = voting(seen.opinions());
    long needed = needed(seen.opinions());
    String count =
        voting + " of " + voters.size() + " monitors can vote, and a failover needs " + needed;
    if (voting < needed) {
      degraded.add(count + ". No failover is possible.");
    } else if (voting == needed && voting < voters.size() && !hasObstacles()) {
      degraded.add(count + ". The quorum is at risk if another monitor fails.");
    }
  }

  private static String name(Opinions.Voter voter) {
    return "Monitor " + voter.address() + (voter.self() ? " (this JVM)" : "");
  }

  /** What the voters found out while all was well. */
  private void judgeOutlook() {
    if (!seen.closed()) {
      Opinions.Outlook outlook = seen.opinions().outlook();
      outlook.obstacles().forEach(remark -> degraded.add(remark + "."));
      outlook.limits().forEach(remark -> degraded.add(remark + "."));
    }
  }

  private void judgeConsumers() {
    for (NodeView node : seen.topology().nodes()) {
      ConsumerLoad load = consumersOf(node);
      if (load.starvesCalls()) {
        degraded.add(
            "Calls wait or fail, because blocking commands, subscriptions and bound Jedis objects fill the pool of %s and hold %d connections. Set pool.maxTotal above the number of these consumers, or give them a separate client."
                .formatted(node.address(), load.connections()));
      }
    }
  }

  private ConsumerLoad consumersOf(NodeView node) {
    return seen.consumers().getOrDefault(node.address(), ConsumerLoad.NONE);
  }

  private static long voting(Opinions opinions) {
    return opinions.voters().stream().filter(v -> v.answers() && v.votes()).count();
  }

  /** The quorum finds the master down, a majority elects who replaces it. */
  private static long needed(Opinions opinions) {
    return Math.max(opinions.quorum(), opinions.voters().size() / 2 + 1);
  }

  private NodeHealth node(NodeView node) {
    HealthStatus status = HealthStatus.UP;
    if (!node.reachable()) {
      status = HealthStatus.DOWN;
    } else if (!node.fitForReads() || avoided(node).filter(AvoidReason::isFault).isPresent()) {
      status = HealthStatus.DEGRADED;
    }
    String pool =
        seen.pools().stream()
            .filter(p -> p.node().equals(node.address()) && p.role() == node.role())
            .findFirst()
            .map(HealthRule::text)
            .orElse("no pool");
    return new NodeHealth(
        node.address(),
        node.role(),
        status,
        avoided(node).map(AvoidReason::cause).orElseGet(() -> stateOf(node))
            + "; "
            + pool
            + text(consumersOf(node))
            + seen.shared().getOrDefault(node.address(), ""));
  }

  private static String text(ConsumerLoad load) {
    return load.connections() == 0
        ? ""
        : "; blocking commands, subscriptions and bound Jedis objects hold "
            + load.connections()
            + (load.fillsPool() ? " and fill the pool" : "");
  }

  private static String text(PoolFigures p) {
    String most = p.max() < 0 ? "" : ", at most " + p.max();
    return p.used()
        + " connections in use, "
        + p.idle()
        + " idle"
        + most
        + ", "
        + p.pending()
        + " callers waiting";
  }

  static String stateOf(NodeView node) {
    if (!node.reachable()) {
      return node.role() == NodeRole.MASTER ? "is unavailable" : "does not answer";
    }
    if (node.role() == NodeRole.MASTER) {
      return "answers";
    }
    if (node.syncing()) {
      return "is in a full resynchronization";
    }
    return node.linkUp() ? "replicates from the master" : "has no replication link to the master";
  }

  private static VoterHealth voter(Opinions.Voter voter) {
    HealthStatus status =
        !voter.answers()
            ? HealthStatus.DOWN
            : voter.votes() ? HealthStatus.UP : HealthStatus.DEGRADED;
    return new VoterHealth(voter.address(), voter.self(), status, voter.says());
  }
}
