package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.register.AnnouncedSettings;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.FirstRewriteRule;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.internal.monitor.election.register.MasterHistory;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.election.register.Registers;
import io.github.jedisfailover.internal.monitor.election.register.SavedMajority;
import io.github.jedisfailover.internal.program.cli.deployment.ElectionQuestions.Answer;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts.Origin;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts.State;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisException;

/** Derives from the nodes' answers whether a group uses node election, and its state. */
@NullMarked
final class ElectionSurvey {
  private final DeploymentAccess target;
  private final List<Answer> answers;

  /** The answers of the nodes that are not known to be foreign. */
  private final List<Answer> own;

  private final RecordedNodes located;
  private final NodeMap map;
  private final String name;
  private final Registers registers;
  private final Optional<ElectionRecord> record;

  ElectionSurvey(DeploymentAccess target, List<Answer> answers, RecordedNodes located) {
    this.located = located;
    map = located.map();
    this.target = target;
    this.answers = answers;
    List<NodeReport> reports = answers.stream().flatMap(a -> a.report().stream()).toList();
    name = target.groupNamed() || !target.monitors().isEmpty() ? target.group() : name(reports);
    // At an address that the record lacks, a node would seem to have a copy of another group's
    // state.
    List<NodeAddress> seeds = target.nodes().stream().filter(n -> !located.hasMoved(n)).toList();
    // Copied election state precedes the labels, which are copied with it.
    Registers untranslated = new Registers(located.reports(), name, seeds, null);
    registers =
        untranslated.newest().isEmpty() && !located.reports().isEmpty()
            ? untranslated
            : new Registers(map.translate(reports), name, recorded(seeds), null);
    record = registers.proven().or(registers::newest);
    own = answers.stream().filter(answer -> whyForeign(answer).isEmpty()).toList();
  }

  private List<NodeAddress> recorded(List<NodeAddress> nodes) {
    return nodes.stream().map(located::resolve).map(map::addressOf).toList();
  }

  /** The name in most records. Those of the nodes that the operator has named take precedence. */
  private String name(List<NodeReport> reports) {
    Map<String, Integer> weights = new TreeMap<>();
    for (NodeReport node : reports) {
      int weight = 1 + (target.nodes().contains(node.address()) ? reports.size() : 0);
      Optional.ofNullable(node.register().record())
          .ifPresent(stored -> weights.merge(stored.group().name(), weight, Integer::sum));
    }
    return weights.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(target.group());
  }

  private String whyForeign(Answer answer) {
    return answer
        .report()
        .map(registers::whyForeign)
        .filter(reason -> !reason.isEmpty())
        .orElse(map.whyRejected(located.resolve(answer.node())));
  }

  /** Registers remain after a migration to Sentinels or voters, and then mean nothing. */
  boolean isInUse() {
    return participants().orElse(0) > 0
        || target.monitors().isEmpty() && !isManaged() && (hasState() || target.declaresElection());
  }

  /** Whether any node holds election state. */
  boolean hasState() {
    return answers.stream()
        .flatMap(answer -> answer.report().stream())
        .anyMatch(report -> report.register().kind() != Register.Kind.BLANK);
  }

  /** Whether missing permissions leave it open if the group uses node election. */
  boolean isUndecided() {
    return !isInUse()
        && !isManaged()
        && answers.stream().anyMatch(answer -> answer.rejected().contains("CONFIG GET: NOPERM"));
  }

  boolean isManaged() {
    return own.stream().anyMatch(Answer::managed);
  }

  private OptionalLong participants() {
    return own.stream().flatMapToLong(answer -> answer.participants().stream()).max();
  }

  /** The newest record; empty if it does not apply. */
  Optional<ElectionRecord> record() {
    return record.filter(any -> isInUse() && !isManaged());
  }

  RecordedNodes located() {
    return located;
  }

  boolean hasAnswers() {
    return !answers.isEmpty();
  }

  /**
   * @param known all nodes, including those that have not answered
   * @param talks connects to a node to wait for a heartbeat
   */
  ElectionFacts facts(List<NodeAddress> known, BriefTalks talks) {
    List<String> rejected = new ArrayList<>();
    own.forEach(answer -> rejected.addAll(answer.rejected()));
    Optional<Heartbeat> heartbeat = Optional.empty();
    try {
      heartbeat = record.flatMap(stored -> heartbeat(stored, talks));
    } catch (JedisException e) {
      rejected.add("no heartbeat was received: " + Connections.reason(e));
    }
    Optional<Readiness> remarks = heartbeat.map(Heartbeat::readiness);
    Map<String, String> settings = new LinkedHashMap<>();
    record.ifPresent(
        r ->
            settings.put(
                AnnouncedSettings.DOWN_AFTER, AnnouncedSettings.time(r.downAfterMillis())));
    heartbeat.map(Heartbeat::settings).ifPresent(settings::putAll);
    Map<NodeAddress, AvoidReason> verdicts = new LinkedHashMap<>();
    heartbeat
        .map(Heartbeat::topology)
        .ifPresent(
            t -> t.avoided().forEach((node, why) -> verdicts.put(located.current(node), why)));
    Optional<String> address = own.stream().flatMap(a -> a.leader().stream()).findFirst();
    boolean active = address.isPresent() || remarks.isPresent();
    boolean certain =
        active || participants().orElse(-1) == 0 || own.stream().allMatch(Answer::leaderKnown);
    return new ElectionFacts(
        name,
        record.map(this::stored),
        answers.stream().map(this::register).toList(),
        missing(known),
        new ElectionFacts.Leader(
            certain ? Optional.of(active) : Optional.empty(),
            address,
            remarks.orElse(Readiness.FULL).obstacles(),
            remarks.orElse(Readiness.FULL).limits(),
            active ? settings : Map.of(),
            verdicts),
        participants(),
        isManaged() && !active, // A leader remains only beside outdated monitors.
        rejected.stream().distinct().toList());
  }

  /** The leader publishes on all members except the master. */
  private Optional<Heartbeat> heartbeat(ElectionRecord stored, BriefTalks talks) {
    return own.stream()
        .filter(a -> a.leader().isPresent() || !a.leaderKnown() && a.participants().orElse(1) > 0)
        .map(Answer::node)
        .filter(located.current(stored.members().all())::contains)
        .filter(node -> !node.equals(located.current(stored.master())))
        .findFirst()
        .flatMap(
            node ->
                talks.askAgainIfDropped(
                    node, c -> new ElectionQuestions(c).heartbeat(stored.groupId())));
  }

  private ElectionFacts.Stored stored(ElectionRecord stored) {
    return new ElectionFacts.Stored(
        located.current(stored.master()),
        registers.committed().isPresent(),
        stored.group().configEpoch(),
        stored.term(),
        located.current(stored.members().all()),
        located.addresses(),
        located.names(),
        stored.group().nodes().level(),
        stored.copies(),
        stored.downAfterMillis(),
        stored.paused(),
        own.stream().allMatch(Answer::fixedRole)
            && FirstRewriteRule.mayWait(
                stored, node -> own.stream().anyMatch(a -> a.node().equals(located.current(node)))),
        MasterHistory.of(
            own.stream().flatMap(a -> a.report().stream()).map(NodeReport::register).toList(),
            stored));
  }

  private List<NodeAddress> missing(List<NodeAddress> known) {
    if (registers.proven().isPresent() || own.stream().anyMatch(a -> a.report().isEmpty())) {
      return List.of();
    }
    CoreInput.Seeds seeds = new CoreInput.Seeds(name, recorded(known), map.seeds().names());
    if (SavedMajority.of(registers, seeds, false, node -> false).isPresent()) {
      return List.of();
    }
    Set<NodeAddress> required = registers.required(seeds);
    registers.own().forEach(node -> required.remove(node.address()));
    return required.stream()
        .map(node -> map.hasRoute(node, node) ? node : located.current(node))
        .sorted()
        .toList();
  }

  private ElectionFacts.NodeRegister register(Answer answer) {
    String foreign = whyForeign(answer);
    String host = MonitorQuestions.host(answer.node());
    return new ElectionFacts.NodeRegister(
        answer.node(),
        // Forwarded ports are all on this host, wherever the servers run.
        IpText.isLoopback(host) ? MonitorQuestions.host(map.addressOf(answer.node())) : host,
        foreign.isEmpty()
            ? answer.report().map(ElectionSurvey::state).orElse(State.UNKNOWN)
            : State.FOREIGN,
        foreign,
        answer.report().map(this::origin).orElse(Origin.NONE),
        foreign.isEmpty()
            && answer
                .report()
                .flatMap(node -> record.flatMap(r -> SavedMajority.savedEntry(node, r)))
                .isPresent());
  }

  private Origin origin(NodeReport node) {
    if (node.register().kind() == Register.Kind.OTHER_FORMAT) {
      return Origin.LATER_VERSION;
    } else if (node.register().record() == null) {
      return Origin.NONE;
    }
    boolean ours = registers.whyForeign(node).isEmpty() && registers.recordOf(node).isPresent();
    return ours ? Origin.THIS_GROUP : Origin.OTHER_GROUP;
  }

  private static State state(NodeReport node) {
    return switch (node.register().kind()) {
      case READABLE -> node.isValid() ? State.VALID : State.HINT;
      case BLANK -> State.BLANK;
      case DAMAGED -> State.DAMAGED;
      case OTHER_FORMAT -> State.FOREIGN;
    };
  }
}
