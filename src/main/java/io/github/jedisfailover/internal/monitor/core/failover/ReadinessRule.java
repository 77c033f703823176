package io.github.jedisfailover.internal.monitor.core.failover;

import static io.github.jedisfailover.internal.monitor.core.message.Readiness.CLIENTS_WAIT;
import static io.github.jedisfailover.internal.monitor.core.message.Readiness.SETTLE;

import io.github.jedisfailover.internal.base.text.ConfigAdvice;
import io.github.jedisfailover.internal.base.text.Problem.Kind;
import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.internal.base.text.SettleAdvice;
import io.github.jedisfailover.internal.monitor.core.decision.MasterTable;
import io.github.jedisfailover.internal.monitor.core.durability.DurabilityReadiness;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand;
import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand.Refusal;
import io.github.jedisfailover.internal.monitor.core.quorum.VoterWatch;
import io.github.jedisfailover.internal.monitor.core.safety.MasterRule;
import io.github.jedisfailover.internal.monitor.core.safety.ReplicaRule;
import io.github.jedisfailover.internal.monitor.core.safety.StoredMasterRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Determines a group's {@link Readiness} and logs its changes. The log, the health report, the
 * command line and {@code SENTINEL CKQUORUM} all report this one result.
 */
@NullMarked
public final class ReadinessRule {
  /** Permissions rarely change, and each refusal adds an entry to the node's ACL log. */
  private static final long PERMISSION_PERIOD_MILLIS = 600_000;

  /** An operator may be fixing the permissions. */
  private static final long PERMISSION_RETRY_MILLIS = 60_000;

  private static final long CHECK_PERIOD_MILLIS = 1_000;

  /** How long a remark must last before it is logged, unless clients wait. */
  private static final long LOG_DELAY_MILLIS = 5_000;

  /** Replaces a remark's start time in {@link Group#remarks} once it is logged. */
  private static final long LOGGED = Long.MAX_VALUE;

  private final CoreState s;
  private final MasterRule masters;
  private final VoterWatch voters;

  public ReadinessRule(CoreState state, MasterRule masters, VoterWatch voters) {
    this.s = state;
    this.masters = masters;
    this.voters = voters;
  }

  /** Called on each tick. */
  public void onTick(Group g) {
    if (s.departures.triesOrders() && !s.tilt && !g.master().sDown() && !g.failingOver()) {
      tryCommandsIfDue(g.master());
      for (WatchedNode r : g.replicas.values()) {
        tryCommandsIfDue(r);
      }
    }
    if (s.now - g.remarksCheckedAt >= CHECK_PERIOD_MILLIS) {
      g.remarksCheckedAt = s.now;
      Readiness readiness = of(g);
      if (readiness != Readiness.FULL || !g.remarks.isEmpty()) {
        logChanges(g, readiness);
      }
    }
  }

  private void tryCommandsIfDue(WatchedNode n) {
    long period =
        n.process().refusals() != null && n.obeys()
            ? PERMISSION_PERIOD_MILLIS
            : PERMISSION_RETRY_MILLIS;
    boolean ready = n.link.up() && n.isKnownProcess() && !n.loads();
    if (ready && n.member() && s.now - n.process().triedAt() >= period) {
      n.process().tryCommands(s.now);
      s.act(new CoreAction.TryOrders(n.target));
    }
  }

  /**
   * Records the commands that a node rejects. If it rejected its promotion, another replica is
   * chosen.
   */
  public void onReply(Group g, CoreInput.OrdersTried in) {
    WatchedNode n = g.node(in.target().address());
    if (n != null && s.departures.triesOrders()) {
      n.process().rejects(in.refusals());
    }
  }

  /**
   * The end of a remark is logged only after the remarks that replace it, so that the log never
   * suggests a healthy group in between.
   */
  private void logChanges(Group g, Readiness readiness) {
    List<String> current =
        Stream.of(readiness.obstacles(), readiness.limits(), readiness.besides())
            .flatMap(List::stream)
            .toList();
    boolean urgent = blockClients(readiness.obstacles());
    boolean pending = false;
    for (String remark : current) {
      long since = g.remarks.computeIfAbsent(remark, any -> s.now);
      if (since <= s.now - (urgent ? CHECK_PERIOD_MILLIS : LOG_DELAY_MILLIS)) {
        g.remarks.put(remark, LOGGED);
        s.logWarning(g, settleAdvice(g).complete(remark));
      }
      pending |= g.remarks.getOrDefault(remark, since) != LOGGED;
    }
    g.remarks.entrySet().removeIf(e -> e.getValue() != LOGGED && !current.contains(e.getKey()));
    for (String remark : List.copyOf(g.remarks.keySet())) {
      if (!pending && !current.contains(remark)) {
        g.remarks.remove(remark);
        String state = readiness.obstacles().isEmpty() ? "possible" : "not possible";
        String text =
            "No longer true: %s. A failover is %s"
                .formatted(ReadinessFields.parse(remark).text(), state);
        s.log(g, text);
      }
    }
  }

  /** With node election, only the runtime knows the addresses that the operator has configured. */
  private SettleAdvice settleAdvice(Group g) {
    NodeAddress self =
        Hello.ANY_HOST.equals(s.me.host()) ? new NodeAddress("localhost", s.me.port()) : s.me;
    return s.elected ? SettleAdvice.NONE : SettleAdvice.ofMonitors(g.name(), List.of(self));
  }

  public Readiness of(Group g) {
    if (isHealthy(g) && !s.paused) {
      return Readiness.FULL;
    }
    List<String> obstacles = new ArrayList<>();
    List<String> limits = new ArrayList<>();
    List<String> besides = new ArrayList<>();
    awaitedOperator(g).ifPresent(obstacles::add);
    if (s.paused) {
      obstacles.add(Readiness.PAUSED);
    }
    g.replicas.values().forEach(r -> leftOut(g, r).ifPresent(limits::add));
    if (s.discovers && !s.departures.triesOrders()) {
      return new Readiness(obstacles, limits, besides); // It adds nothing to Sentinel's replies.
    }
    voters.shortage(g).ifPresent(obstacles::add);
    voters.awaitedVoters(g).ifPresent(limits::add);
    noCandidate(g).ifPresent(obstacles::add);
    DurabilityReadiness.addTo(obstacles, limits, s, g);
    if (!allExecuteAll(g)) {
      addRejections(obstacles, limits, besides, g);
    }
    boolean blocked = g.master().sDown() && !obstacles.isEmpty();
    if (blocked && !blockClients(obstacles)) {
      String problem = "master " + shown(g.master()) + " is down and cannot be replaced";
      boolean canSettle =
          g.nodes().stream().anyMatch(n -> n.usable() || n.link.up() && n.hasFreshInfo());
      String remedy = s.paused ? ", or resume failovers" : canSettle ? ", or " + SETTLE : "";
      obstacles.add(0, CLIENTS_WAIT + problem + ". Start it" + remedy);
    }
    return new Readiness(obstacles, limits, besides);
  }

  private static boolean blockClients(List<String> obstacles) {
    return obstacles.stream().anyMatch(o -> ReadinessFields.parse(o).kind() == Kind.CLIENTS_WAIT);
  }

  /** Adds a remark for each command that nodes reject, and one for nodes that reject writes. */
  private void addRejections(
      List<String> obstacles, List<String> limits, List<String> besides, Group g) {
    boolean anyObeys = g.replicas.values().stream().anyMatch(r -> r.member() && r.obeys());
    for (RequiredCommand command : RequiredCommand.values()) {
      List<String> kind =
          command.vital() && !anyObeys
              ? obstacles
              : command.isUnrelatedToFailover() ? besides : limits;
      for (Refusal why : Refusal.values()) {
        List<String> nodes = names(g, n -> rejects(n, command, why));
        if (!nodes.isEmpty()) {
          kind.add(command.remark(why, nodes));
        }
      }
    }
    List<String> full = names(g, n -> !n.link.takesWrites());
    if (!full.isEmpty()) {
      limits.add(
          "Writes are rejected by %s, which cannot save (MISCONF). Free disk space there, then run BGSAVE"
              .formatted(String.join(", ", full)));
    }
  }

  /** A shortcut for the usual case. It builds no table and no text. */
  private boolean isHealthy(Group g) {
    boolean healthy =
        g.term().decision().row() == MasterTable.Row.UNCHANGED
            && g.term().isConfirmed()
            && g.settings.copies() == 0
            && executesAll(g.master())
            && s.remembers
            && voters.available(g) >= voters.needed(g);
    boolean candidate = s.discovers && g.replicas.isEmpty();
    for (WatchedNode r : g.replicas.values()) {
      if (r.aliasOf() == null) {
        healthy &= r.member() && r.usable() && r.follows(g.master().address()) && executesAll(r);
        candidate |= healthy && r.info().priority() != 0;
      }
    }
    return healthy && candidate;
  }

  private static boolean rejects(WatchedNode n, RequiredCommand command, Refusal why) {
    Map<RequiredCommand, Refusal> refusals = n.process().refusals();
    return refusals != null && refusals.get(command) == why;
  }

  private static boolean allExecuteAll(Group g) {
    boolean all = executesAll(g.master());
    for (WatchedNode r : g.replicas.values()) {
      all &= executesAll(r);
    }
    return all;
  }

  private static boolean executesAll(WatchedNode n) {
    return n.link.takesWrites()
        && (n.process().refusals() == null || n.process().refusals().isEmpty());
  }

  /** Why clients wait although a node answers at the master's address. */
  private Optional<String> awaitedOperator(Group g) {
    if (g.term().decision().row() == MasterTable.Row.GUARDED) {
      return Optional.of(
          "%smaster %s has restarted without data and no replica that has data can be promoted. Start the missing nodes, or %s"
              .formatted(CLIENTS_WAIT, shown(g.master()), SETTLE));
    }
    boolean unconfirmed =
        !g.term().isConfirmed()
            && g.master().info() != null
            && !(s.elected && StoredMasterRule.rivals(s, g).isEmpty());
    if (unconfirmed && s.now - g.term().unconfirmedSince() >= Times.JUDGEMENT) {
      return Optional.of(
          "%s%s may have replaced the stored master %s, and %s, or %s"
              .formatted(
                  CLIENTS_WAIT,
                  StoredMasterRule.rivals(s, g).isEmpty()
                      ? "another node"
                      : StoredMasterRule.rivals(s, g),
                  shown(g.master()),
                  s.elected
                      ? "the nodes have lost their latest state in a restart. Make all but one of them replicas, which deletes their data"
                      : "no majority of the monitors has confirmed it. Start the other monitors",
                  SETTLE));
    }
    return Optional.empty();
  }

  private Optional<String> leftOut(Group g, WatchedNode n) {
    String why = ReplicaRule.whyLeftAlone(s, g, n);
    if (why.isEmpty() && !isSecondMaster(g, n)) {
      return Optional.empty();
    }
    NodeAddress master = s.names.shown(g.currentMaster());
    String command =
        "its data may be deleted, run REPLICAOF %s %d on it"
            .formatted(master.host(), master.port());
    String leftAlone = Kind.LEFT_OUT.about(shown(n));
    if (!why.isEmpty()) {
      return Optional.of(leftAlone + why + ". If " + command);
    }
    long answering = 1 + g.opinions.values().stream().filter(o -> !o.sDown).count();
    return Optional.of(
        answering < s.majority(g) && n.info().data().some()
            ? leftAlone
                + "no majority of the monitors confirms which of the two masters is current. Start"
                + " the other monitors or, if "
                + command
            : "%s, and writes to it are lost when it is demoted. If the monitors do not demote it within seconds and %s"
                .formatted(Kind.SECOND_MASTER.about(shown(n)), command));
  }

  private boolean isSecondMaster(Group g, WatchedNode n) {
    WatchedNode m = g.master();
    boolean watched = n.member() || n.named() || g.seeds.contains(n.address());
    boolean claims = n.usable() && n.isKnownProcess() && n.reportsMaster() && n.info().master();
    boolean other = n.aliasOf() == null && (n.runId().isEmpty() || !n.runId().equals(m.runId()));
    return watched && claims && other && m.usable() && m.reportsMaster() && !g.failingOver();
  }

  private List<String> names(Group g, Predicate<WatchedNode> condition) {
    return g.nodes().stream().filter(condition).map(this::shown).toList();
  }

  private String shown(WatchedNode n) {
    return s.names.shown(n.address()).toString();
  }

  /** With {@code copies}, {@link DurabilityReadiness} decides whether the replicas suffice. */
  private Optional<String> noCandidate(Group g) {
    MasterTable.Decision decision = g.term().decision();
    boolean decided =
        g.failover().promoted() != null
            || decision.node().isPresent()
            || decision.row() == MasterTable.Row.GUARDED;
    if (decided || !g.master().sDown() && isInfoAwaited(g)) {
      return Optional.empty();
    }
    List<WatchedNode> members = g.replicas.values().stream().filter(WatchedNode::member).toList();
    if (members.isEmpty()) {
      // A standalone monitor may watch a single server on purpose, as Sentinel may.
      return Optional.of("No replica may be promoted. Start a replica of " + shown(g.master()))
          .filter(any -> !s.discovers || g.master().sDown());
    }
    boolean possible =
        g.countsCopies()
            ? members.stream().anyMatch(WatchedNode::obeys) && !ZeroPriorityRule.forbidsFailover(g)
            : masters.table(g).replacement().isPresent();
    return possible
        ? Optional.empty()
        : Optional.of(
            "No replica may be promoted. "
                + members.stream().map(r -> obstacle(g, r)).collect(Collectors.joining(". ")));
  }

  private static boolean isInfoAwaited(Group g) {
    for (WatchedNode n : g.nodes()) {
      if (n.usable() && !n.hasFreshInfo() && n.obeys()) {
        return true;
      }
    }
    return false;
  }

  private String obstacle(Group g, WatchedNode r) {
    String node = shown(r);
    if (!r.obeys()) {
      return "Allow the monitors' commands on " + node + ", which rejects them";
    } else if (!r.usable() || r.info() == null) {
      return "Start " + node + ", which does not answer";
    } else if (r.info().priority() == 0) {
      return "Run CONFIG SET replica-priority 100 on " + node + ConfigAdvice.PERMANENT;
    } else if (!ReplicaRule.whyLeftAlone(s, g, r).isEmpty()) {
      return "Run REPLICAOF on "
          + node
          + " if its data may be deleted and it belongs to no other group";
    } else if (r.loads()) {
      return "Wait until " + node + " has loaded its data";
    } else if (r.status(g.record()).isBlank()) {
      return "Let " + node + " synchronize, because it is empty and the group is persistent";
    }
    return r.info().linkDownSeconds() > 0
        ? "Restore replication on " + node + ", which is stale because its link was down"
        : "Check the load of " + node + ", which has not answered INFO recently";
  }
}
