package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.internal.base.text.SettleAdvice;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What was learnt of one group at about the same time.
 *
 * @param group the master's name
 * @param nodes each process once, by address
 * @param monitors each process once, by address; none if nobody named any
 * @param bytesPerSecond of the replication stream while it was looked at
 * @param read replicas that served reads of keys meanwhile
 * @param openMonitors that answered without a password, once for each address that was tried
 * @param election empty unless the group uses node election
 * @param aliases the address in {@code nodes} for each known name and address of a node
 * @param settle the command that messages recommend for this group
 */
public record Facts(
    String group,
    List<NodeFacts> nodes,
    List<MonitorFacts> monitors,
    OptionalLong bytesPerSecond,
    List<NodeAddress> read,
    List<MonitorFacts> openMonitors,
    Optional<ElectionFacts> election,
    Map<NodeAddress, NodeAddress> aliases,
    SettleAdvice settle) {
  static final String PORT_ADVICE =
      "Use --nodes for Redis servers (usually port 6379) and --sentinels for monitors (usually port 26379).";

  /** A process that is known by two addresses counts once, by the one that others name. */
  public Facts {
    List<NodeFacts> announcedFirst = new ArrayList<>(nodes);
    announcedFirst.sort(Comparator.comparing(n -> !n.announced()));
    nodes =
        distinct(announcedFirst, n -> n.info().runId()).stream()
            .sorted(Comparator.comparing(NodeFacts::address))
            .toList();
    monitors =
        distinct(monitors, MonitorFacts::id).stream()
            .sorted(Comparator.comparing(MonitorFacts::address))
            .toList();
    read = List.copyOf(read);
    openMonitors = List.copyOf(openMonitors);
  }

  /** Of one moment. */
  public Facts(String group, List<NodeFacts> nodes, List<MonitorFacts> monitors) {
    this(
        group,
        nodes,
        monitors,
        OptionalLong.empty(),
        List.of(),
        List.of(),
        Optional.empty(),
        Map.of(),
        SettleAdvice.NONE);
  }

  private static <T> List<T> distinct(List<T> all, Function<T, String> id) {
    Set<String> seen = new HashSet<>();
    return all.stream().filter(x -> id.apply(x).isEmpty() || seen.add(id.apply(x))).toList();
  }

  /** With what was seen while it was watched. */
  public Facts watched(OptionalLong rate, List<NodeAddress> replicas) {
    return new Facts(
        group, nodes, monitors, rate, replicas, openMonitors, election, aliases, settle);
  }

  public Facts withOpenMonitors(List<MonitorFacts> open) {
    return new Facts(group, nodes, monitors, bytesPerSecond, read, open, election, aliases, settle);
  }

  public Facts withElection(ElectionFacts state) {
    return new Facts(
        state.group(),
        nodes,
        monitors,
        bytesPerSecond,
        read,
        openMonitors,
        Optional.of(state),
        aliases,
        settle);
  }

  public Facts withAliases(Map<NodeAddress, NodeAddress> known) {
    return new Facts(
        group, nodes, monitors, bytesPerSecond, read, openMonitors, election, known, settle);
  }

  public Facts withSettle(SettleAdvice advice) {
    return new Facts(
        group, nodes, monitors, bytesPerSecond, read, openMonitors, election, aliases, advice);
  }

  /** Returns the address in {@link #nodes} for any known name or address of a node. */
  public NodeAddress identify(NodeAddress node) {
    return aliases.getOrDefault(node, node);
  }

  /** Returns the node that a replica is configured to replicate from. */
  public Optional<NodeAddress> masterOf(NodeFacts replica) {
    return replica.info().masterAddress().map(this::identify);
  }

  /** Node election, unless Sentinels or voters manage the group instead. */
  public Optional<ElectionFacts> activeElection() {
    return election.filter(e -> !e.suspended());
  }

  /** Whether the node has another group's election state, so that a leader leaves it alone. */
  public boolean isForeign(NodeAddress node) {
    return activeElection().filter(e -> e.state(node) == ElectionFacts.State.FOREIGN).isPresent();
  }

  Optional<ElectionFacts.Stored> stored() {
    return activeElection().flatMap(ElectionFacts::stored);
  }

  /**
   * The tools that read the master's replication stream, as the master or the monitors report them.
   */
  Set<String> streamReaders() {
    List<String> limits = new ArrayList<>();
    watching().forEach(m -> limits.addAll(ReadinessFields.split(m.field(ReadinessFields.LIMITS))));
    activeElection().ifPresent(e -> limits.addAll(e.leader().limits()));
    Set<String> readers = new TreeSet<>(ReadinessFields.streamReaders(limits));
    master().ifPresent(m -> readers.addAll(m.info().readersWithoutPort()));
    return readers;
  }

  /** Whether anybody answered. */
  public boolean heard() {
    return !answering().isEmpty() || monitors.stream().anyMatch(MonitorFacts::answered);
  }

  public List<NodeFacts> answering() {
    return nodes.stream().filter(NodeFacts::answered).toList();
  }

  public List<NodeFacts> masters() {
    return answering().stream().filter(n -> n.master() && !isForeign(n.address())).toList();
  }

  public List<NodeFacts> replicas() {
    return answering().stream().filter(n -> n.replica() && !isForeign(n.address())).toList();
  }

  /** Those that answered and watch the group. */
  public List<MonitorFacts> watching() {
    return monitors.stream().filter(MonitorFacts::knowsGroup).toList();
  }

  /** The nodes of which that is known to be so. */
  List<NodeAddress> nodes(Predicate<NodeFacts> are) {
    return answering().stream().filter(are).map(NodeFacts::address).toList();
  }

  /** The monitors of which that is known to be so. */
  List<NodeAddress> monitors(Predicate<MonitorFacts> are) {
    return watching().stream().filter(are).map(MonitorFacts::address).toList();
  }

  /**
   * As the monitors with the latest failover say; without any, the only node that says so. The
   * monitors' address of it may be another than the one that it answers at: a name, or behind NAT.
   */
  public Optional<NodeFacts> master() {
    Optional<MonitorFacts> latest = latest();
    if (latest.isEmpty() && stored().isPresent()) {
      return masters().stream()
          .filter(n -> n.address().equals(stored().get().master()))
          .findFirst();
    }
    if (latest.isEmpty()) {
      return masters().size() == 1 ? Optional.of(masters().get(0)) : Optional.empty();
    }
    String id = latest.get().field("runid");
    return masters().stream()
        .filter(
            n ->
                Optional.of(n.address()).equals(latest.get().masterAddress())
                    || !id.isEmpty() && id.equals(n.info().runId()))
        .findFirst();
  }

  /** The master's address in the eyes of the monitors with the latest failover. */
  public Optional<NodeAddress> named() {
    return latest()
        .flatMap(MonitorFacts::masterAddress)
        .or(() -> stored().map(ElectionFacts.Stored::master));
  }

  private Optional<MonitorFacts> latest() {
    return watching().stream().max(Comparator.comparingLong(m -> m.number("config-epoch")));
  }

  /** The latest failover that a monitor tells of; -1 if none does. */
  public long epoch() {
    return watching().stream()
        .mapToLong(m -> m.number("config-epoch"))
        .max()
        .orElse(stored().map(ElectionFacts.Stored::epoch).orElse(-1L));
  }

  /**
   * How monitors are made to forget who will not come back. Without a living master they would
   * forget its replicas too, and could promote none.
   */
  String forgetting(NodeAddress node) {
    if (stored().filter(s -> s.nodes().contains(node) && !s.members().contains(node)).isPresent()) {
      return " It is not a member. If it was removed permanently and no client lists it in nodes, no action is needed, because the leader forgets it within ten minutes.";
    }
    if (activeElection().isPresent()) {
      return " If it was removed permanently, remove it from the clients' nodes.";
    }
    return master().isEmpty() ? "" : " If it was removed permanently, " + reset();
  }

  /** Voters of applications are configured: those forget nobody. */
  String forgettingSentinels() {
    return master().isEmpty() ? "" : " To make Redis Sentinels forget it, " + reset();
  }

  private String reset() {
    return "run SENTINEL RESET " + group + " on each remaining monitor, 30 s apart.";
  }

  /** Whether too few of the monitors that answered can vote to win an election. */
  boolean lacksVotes() {
    long quorum = watching().stream().mapToLong(m -> m.number("quorum")).min().orElse(0);
    return !watching().isEmpty()
        && monitors(MonitorFacts::votes).size() < Math.max(quorum, voters() / 2 + 1);
  }

  /** How many monitors the one counts that knows the most. */
  public int voters() {
    return watching().stream().mapToInt(MonitorFacts::monitors).max().orElse(0);
  }

  /** How far behind its master a replica is, in bytes of the stream; empty if unknown. */
  public OptionalLong lagBytes(NodeFacts replica) {
    return master()
        .filter(m -> m.offset() >= 0 && replica.offset() >= 0)
        .map(m -> OptionalLong.of(Math.max(0, m.offset() - replica.offset())))
        .orElse(OptionalLong.empty());
  }

  /**
   * The time since its last word to the master, in seconds; of a replica without connection, since
   * that was lost.
   */
  public OptionalLong lagSeconds(NodeFacts replica) {
    if (!replica.info().linkUp()) {
      return replica.linkDownSeconds();
    }
    return master().stream()
        .flatMap(m -> m.info().replicas().stream())
        .filter(f -> identify(f.address()).equals(replica.address()) && f.lagSeconds() >= 0)
        .mapToLong(NodeInfo.Replica::lagSeconds)
        .findFirst();
  }

  /** Whether the only known node is a master, without monitors or node election. */
  public boolean isSingleServer() {
    return nodes().size() == 1
        && masters().size() == 1
        && monitors().isEmpty()
        && election().isEmpty();
  }

  /** The error of a command that needs a node, if {@link #answering} is empty. */
  public String whyNoNodeAnswers() {
    String problem = nodes.get(0).problem();
    return "No node is reachable: "
        + problem
        + (problem.equals(NodeFacts.NOT_A_SERVER) ? ". " + PORT_ADVICE : "");
  }
}
