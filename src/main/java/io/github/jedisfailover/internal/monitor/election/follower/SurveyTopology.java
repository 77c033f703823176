package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.core.safety.BootRule;
import io.github.jedisfailover.internal.monitor.election.context.AbsenceCause;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.managers.ManagerRule;
import io.github.jedisfailover.internal.monitor.election.managers.OtherManagers;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.EndangeredReplicas;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Registers;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Derives a topology from a survey while no leader sends one. It never decides on a failover: the
 * master comes from a committed record, from the Sentinels or voters, or from the nodes' roles if
 * they leave no doubt.
 */
@NullMarked
final class SurveyTopology {
  private final Context context;
  private final NodeAccess access;
  private final Survey survey;
  private final Registers registers;

  SurveyTopology(Context context, NodeAccess access, Survey survey) {
    this.context = context;
    this.access = access;
    this.survey = survey;
    registers = survey.registers();
  }

  /**
   * The table of the master that a client may use. The first matching row applies, and an empty
   * result keeps the current topology.
   *
   * @param known the last committed record
   * @param led whether a leader sends heartbeats, which show more than a survey
   */
  Optional<CoreAction.PublishTopology> choose(
      CoreAction.PublishTopology current,
      @Nullable ElectionRecord known,
      OtherManagers managers,
      boolean led) {
    Optional<NodeAddress> used = current.snapshot().master().map(NodeView::address);
    if (!led && !access.reliesOnRecordWithoutLeader()) {
      int nodes = Math.max(context.seeds().size(), known == null ? 0 : known.members().size());
      return masterWithMajority(registers.own(), context.seeds(), nodes)
          .map(this::of)
          .or(() -> used.map(same -> of(same, current.process(), 0)));
    } else if (managers.chooseMaster()) {
      return Optional.ofNullable(managers.latest())
          .flatMap(this::of)
          .or(() -> used.map(same -> of(same, MasterProcess.ANY, 0)))
          .or(() -> masterByRoles().map(this::of));
    } else if (known != null && !managers.stance().allowsElection() && !showsIntactMaster(known)) {
      // The other monitors may have replaced the recorded master long ago.
      return masterByRoles().filter(node -> used.isEmpty() && !isOrphan(node)).map(this::of);
    } else if (known != null) {
      boolean announced = led && used.equals(Optional.of(known.master()));
      return announced ? Optional.empty() : Optional.of(of(known, known.group().configEpoch()));
    } else if (used.isPresent()) {
      return Optional.of(of(used.get(), current.process(), 0));
    } else if (registers.newest().isPresent()) {
      return backedByRoles()
          .map(r -> of(r, mayBeUncommittedRenewal(r) ? 0 : r.group().configEpoch()));
    }
    return masterByRoles().filter(node -> !isOrphan(node)).map(this::of);
  }

  /**
   * The master that forms a majority with its linked replicas. At most one can, and a master that
   * was replaced or has restarted alone cannot.
   *
   * @param known the number of nodes that the group is known to have
   */
  private static Optional<NodeReport> masterWithMajority(
      List<NodeReport> reports, List<NodeAddress> seeds, int known) {
    long nodes = Math.max(known, reports.stream().map(NodeReport::runId).distinct().count());
    return reports.stream()
        .filter(node -> node.info().master() && 2 * (1 + linkedTo(node, reports)) > nodes)
        .min(Comparator.comparing(node -> !seeds.contains(node.address())));
  }

  private static long linkedTo(NodeReport master, List<NodeReport> reports) {
    return reports.stream()
        .filter(node -> !node.info().master() && node.info().linkUp())
        .filter(node -> node.info().data().sameHistory(master.info().data()))
        .map(NodeReport::runId)
        .distinct()
        .count();
  }

  private boolean showsIntactMaster(ElectionRecord record) {
    return masters().anyMatch(n -> ManagerRule.isIntact(record.group().nodes().record(), n.info()));
  }

  /** Keeps the view of replicas that may only be busy, because their reads would be aborted. */
  CoreAction.PublishTopology withBusyReplicas(
      CoreAction.PublishTopology next, CoreAction.PublishTopology current) {
    if (!next.process().equals(current.process())
        || !next.snapshot().master().equals(current.snapshot().master())) {
      return next;
    }
    Map<NodeAddress, NodeView> nodes = new TreeMap<>();
    next.snapshot().nodes().forEach(node -> nodes.put(node.address(), node));
    current.snapshot().replicas().stream()
        .filter(replica -> replica.reachable() && survey.mayBeBusy(replica.address()))
        .forEach(replica -> nodes.put(replica.address(), replica));
    return new CoreAction.PublishTopology(
        next.masterName(),
        new TopologySnapshot(next.snapshot().version(), List.copyOf(nodes.values())),
        next.process(),
        next.trouble());
  }

  /**
   * The record that the survey shows to be committed. A client that reaches only the new master
   * receives no heartbeats, so it accepts the same evidence as a client that starts. That evidence
   * does not cover a reduction of {@code copies}.
   */
  Optional<ElectionRecord> committed(@Nullable ElectionRecord known) {
    if (known == null || registers.proven().isPresent()) {
      return registers.committed();
    }
    return backedByRoles()
        .filter(r -> r.groupId().equals(known.groupId()) && r.confirmed())
        .filter(r -> !r.hasSameMaster(known) && r.copies() >= known.copies())
        .filter(r -> !r.masterRunId().equals(known.masterRunId()) || !mayBeUncommittedRenewal(r));
  }

  private CoreAction.PublishTopology of(NodeReport master) {
    return of(master.address(), MasterProcess.of(master.runId()), 0);
  }

  private CoreAction.PublishTopology of(ElectionRecord record, long epoch) {
    MasterProcess process =
        record.confirmed() ? MasterProcess.of(record.masterRunId()) : MasterProcess.HELD;
    return of(record.master(), process, epoch);
  }

  /** Empty until the node itself confirms that it is a master. */
  private Optional<CoreAction.PublishTopology> of(Hello hello) {
    NodeAddress master = context.asConfigured(hello.master());
    return masters()
        .filter(node -> node.address().equals(master))
        .findAny()
        .map(any -> of(master, MasterProcess.ANY, hello.configEpoch()));
  }

  private Optional<NodeReport> masterByRoles() {
    BootRule.Decision decision = registers.masterByRoles();
    return masters()
        .filter(n -> decision.certain() && n.address().equals(decision.master()))
        .findAny();
  }

  /** Without a majority of the registers, the newest record counts only if the roles agree. */
  private Optional<ElectionRecord> backedByRoles() {
    return registers
        .newest()
        .filter(r -> !r.suspect() && showsCommit(r))
        .filter(r -> masterByRoles().filter(n -> n.runId().equals(r.masterRunId())).isPresent());
  }

  /** The first record of a renewed epoch keeps the replicas, but counts none as caught up. */
  private static boolean mayBeUncommittedRenewal(ElectionRecord record) {
    return record.copies() > 0 && record.group().nodes().level().isEmpty();
  }

  /** The first record of a master process has no replicas yet. Any later one follows its commit. */
  private static boolean showsCommit(ElectionRecord record) {
    return record.group().nodes().record().members().values().stream()
        .anyMatch(m -> m.role() == GroupRecord.Role.REPLICA);
  }

  /**
   * A master without replicas may be left over from a failover that was not committed, or may have
   * been replaced by a node that does not answer.
   */
  private boolean isOrphan(NodeReport node) {
    boolean promoted = !node.info().data().former().isEmpty();
    // The node whose record led to this address has not completed its answer.
    boolean unrelated = registers.own().size() == 1 && !context.seeds().contains(node.address());
    // A node that replies BUSY is running, and may have election state.
    boolean hidden =
        context.seeds().stream()
            .anyMatch(seed -> AbsenceCause.of(survey.failure(seed)) == AbsenceCause.SCRIPT);
    return unrelated
        || context.wish().among(context.seeds().size()) > 0 && mayLackWrites(node)
        || node.info().replicas().isEmpty()
            && (promoted
                || hidden
                || survey.missesRunningNode() && mayBeNew(node)
                || !registers.where(other -> namesAnother(other, node)).isEmpty());
  }

  /**
   * The first election replaces such a master, which discards the writes that it has taken until
   * then. If it has restarted from a snapshot, a missing node may have a newer one.
   */
  private boolean mayLackWrites(NodeReport master) {
    boolean missesNode = !survey.reports.keySet().containsAll(context.seeds());
    return missesNode && EndangeredReplicas.startedFromSnapshot(master)
        || EndangeredReplicas.anyMayLoadNewer(master, registers)
        || EndangeredReplicas.anyIsAhead(master, registers);
  }

  /**
   * A replaced container starts as an empty master, and another application's server can receive a
   * node's address. A master whose replicas have failed differs by its replication backlog.
   */
  private boolean mayBeNew(NodeReport master) {
    boolean hadReplicas =
        "1".equals(NodeInfo.parse(master.info().raw()).field("repl_backlog_active"));
    return master.info().data().empty() || registers.own().size() == 1 && !hadReplicas;
  }

  private boolean namesAnother(NodeReport replica, NodeReport master) {
    NodeAddress named = replica.info().masterAddress();
    return named != null
        && !named.equals(CoreAction.Detach.NOBODY)
        && !context.asConfigured(named).equals(master.address());
  }

  /**
   * The run ID of a master that has loaded its data. Empty if a node with another replication ID
   * answers, because that node may have newer data.
   */
  Optional<String> undisputedMaster() {
    return masters()
        .filter(master -> !master.info().data().loading())
        .filter(
            master ->
                registers
                    .where(node -> !node.info().data().sameHistory(master.info().data()))
                    .isEmpty())
        .map(NodeReport::runId)
        .findAny();
  }

  private Stream<NodeReport> masters() {
    return registers.where(node -> node.info().master()).stream();
  }

  /** Replicas with the master's replication ID serve reads, also while the master is down. */
  private CoreAction.PublishTopology of(NodeAddress master, MasterProcess process, long epoch) {
    NodeReport own = survey.reports.get(master);
    boolean serves = own != null && own.info().master() && process.admits(own.runId());
    String history =
        own != null && serves
            ? own.info().data().history()
            : registers.newest().map(r -> r.group().nodes().record().replicationId()).orElse("");
    Map<NodeAddress, NodeView> nodes = new TreeMap<>();
    registers
        .newest()
        .ifPresent(
            r ->
                r.group()
                    .replicas()
                    .forEach(
                        a -> nodes.put(a, new NodeView(a, NodeRole.REPLICA, false, false, false))));
    if (registers.newest().isEmpty()) {
      access.presumedReplicas(context.seeds()).stream()
          .filter(a -> !survey.reports.containsKey(a))
          .forEach(a -> nodes.put(a, new NodeView(a, NodeRole.REPLICA, false, false, false)));
    }
    Set<String> processes = new HashSet<>(own == null ? Set.of() : Set.of(own.runId()));
    for (NodeReport node : registers.own()) {
      InfoReport info = node.info();
      if (processes.add(node.runId())) {
        boolean linked =
            !info.master() && info.data().history().equals(history) && (info.linkUp() || !serves);
        nodes.put(
            node.address(),
            new NodeView(node.address(), NodeRole.REPLICA, true, linked, info.syncing()));
      }
    }
    registers
        .newest()
        .ifPresent(
            r ->
                r.group()
                    .nodes()
                    .names()
                    .forEach(
                        (name, before) ->
                            showOnce(
                                nodes,
                                master,
                                before,
                                context.nodes().names().getOrDefault(name, before))));
    nodes.put(master, new NodeView(master, NodeRole.MASTER, serves, true, false));
    String trouble =
        serves
            ? ""
            : own == null
                ? "does not answer (" + survey.failure(master) + ")"
                : own.info().master() && process.held()
                    ? Readiness.UNCONFIRMED
                    : "has restarted or changed its role, and no monitor has checked it";
    return new CoreAction.PublishTopology(
        context.settings().name(),
        new TopologySnapshot(new TopologySnapshot.Version(epoch, 0), List.copyOf(nodes.values())),
        process,
        trouble);
  }

  /**
   * Omits one address of a node whose name has moved. Only a leader changes the master's address.
   */
  private void showOnce(
      Map<NodeAddress, NodeView> nodes, NodeAddress master, NodeAddress before, NodeAddress now) {
    if (!context.seeds().contains(before) && !before.equals(now) && nodes.containsKey(now)) {
      boolean stays =
          before.equals(master)
              || !registers
                  .where(node -> node.isValid() && node.address().equals(before))
                  .isEmpty();
      nodes.computeIfPresent(
          stays ? now : before, (address, view) -> view.fitForReads() ? view : null);
    }
  }
}
