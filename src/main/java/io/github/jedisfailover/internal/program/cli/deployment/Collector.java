package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.connection.TlsProbe;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.MonitorFacts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Asks everybody at the same time, then those that the answers name. Used by one thread. */
public final class Collector implements AutoCloseable {
  private static final String NAME = ProtocolText.COMMAND_LINE_NAME;

  /** A named node's replicas, and the replicas of those; more is no group. */
  private static final int ROUNDS = 4;

  private static final int MOST = 200;

  private DeploymentAccess target;
  private final MonotonicClock clock = MonotonicClock.SYSTEM;
  private final DaemonThreads threads = new DaemonThreads("cli");
  private final BriefTalks nodeTalks;
  private final BriefTalks monitorTalks;
  private final BriefTalks anonymousTalks;
  private final BriefTalks electionTalks;
  private final HostLookup lookup = new HostLookup();
  private final @Nullable NodeAddress forced;
  private RecordedNodes located = RecordedNodes.NONE;
  private boolean undecided;

  public Collector(DeploymentAccess target) {
    this(target, null);
  }

  /**
   * @param forced one more node, which belongs to the group whatever the labels say
   */
  public Collector(DeploymentAccess target, @Nullable NodeAddress forced) {
    this.target = target;
    this.forced = forced;
    this.nodeTalks = new BriefTalks(config(target.nodeLogin()));
    this.monitorTalks = new BriefTalks(config(target.monitorLogin()));
    this.anonymousTalks = new BriefTalks(config(target.anonymousMonitorLogin()));
    this.electionTalks = new BriefTalks(config(target.electionLogin()));
  }

  HostLookup lookup() {
    return lookup;
  }

  private JedisClientConfig config(JedisClientConfig login) {
    return new LinkConfig(login, NAME, target.timeoutMillis(), target.timeoutMillis());
  }

  /** Roles, offsets and opinions. */
  public Facts look() {
    return look(List.of());
  }

  /** Also asks these nodes, because a new master lists a replica only after it has connected. */
  public Facts look(List<NodeAddress> known) {
    return collect(false, Duration.ZERO, known);
  }

  /**
   * Settings too.
   *
   * @param sample how long to watch what is written and read; zero: not at all
   */
  public Facts examine(Duration sample) {
    return collect(true, sample, List.of());
  }

  /**
   * The deployment with the group that was looked at.
   *
   * @throws ExitException if the monitors watch other groups only, or are all Redis servers
   */
  public DeploymentAccess watched(Facts facts) {
    if (facts.monitors().stream().allMatch(m -> m.problem().equals(MonitorFacts.NOT_A_MONITOR))) {
      throw new ExitException(
          Exit.UNREACHABLE,
          target.monitors().get(0)
              + " is a Redis server, not a monitor. Give --sentinels the port of a monitor"
              + " (usually 26379).");
    }
    GroupChoice.check(facts.group(), facts.monitors());
    return target;
  }

  /** What else there is, for those who did not name a group; empty if nothing. */
  public String others(Facts facts) {
    return target.groupNamed() ? "" : GroupChoice.others(facts.group(), facts.monitors());
  }

  /** A remark if the last look could not tell whether node election is used; otherwise empty. */
  public String undecided() {
    return undecided
        ? "Without the permission +config|get, this program cannot see whether the group uses node election."
        : "";
  }

  /** Why the labels ruled this node out in the last look, even if it is forced; empty if not. */
  public String whyRejected(NodeAddress node) {
    return located.whyRejected(node);
  }

  /** What the record proved about the nodes in the last look. */
  public NodeOrigins origins() {
    return located.origins();
  }

  /** Whether a leader rejects the node only as long as it is not among that leader's nodes. */
  boolean isStranger(NodeAddress node) {
    return located.isStranger(node);
  }

  /** A group that nobody named is the only one that they watch. */
  private Map<NodeAddress, MonitorFacts> monitors() {
    Map<NodeAddress, MonitorFacts> answers = rounds(target.monitors(), this::monitor, this::peers);
    Optional<String> only =
        target.groupNamed() ? Optional.empty() : GroupChoice.insteadOfDefault(answers.values());
    if (only.isEmpty()) {
      return answers;
    }
    target = target.of(only.get());
    return rounds(target.monitors(), this::monitor, this::peers);
  }

  private Facts collect(boolean settingsToo, Duration sample, List<NodeAddress> known) {
    Map<NodeAddress, MonitorFacts> monitors = monitors();
    Set<NodeAddress> announced = new LinkedHashSet<>();
    monitors.values().forEach(m -> watched(m).forEach(announced::add));
    Set<NodeAddress> managed = new HashSet<>(announced);
    List<NodeAddress> first = new ArrayList<>(target.nodes());
    Stream.ofNullable(forced).forEach(first::add);
    announced.stream().filter(a -> !first.contains(a)).forEach(first::add);
    known.stream()
        .filter(a -> !first.contains(a) && !a.equals(NodeFacts.NOBODY))
        .forEach(first::add);
    lookup.add(first).move(target.nodes(), config(target.nodeLogin()));
    Map<NodeAddress, NodeFacts> nodes =
        rounds(
            first,
            n -> node(n, settingsToo),
            n -> {
              List<NodeAddress> named = named(n).toList();
              announced.addAll(named);
              lookup.add(named);
              return named.stream();
            });
    lookup.moveOwnName(config(target.nodeLogin()));
    ElectionSurvey survey =
        settingsToo || monitors.isEmpty()
            ? election(nodes, settingsToo)
            : new ElectionSurvey(target, List.of(), RecordedNodes.NONE);
    undecided = survey.isUndecided();
    located = survey.located();
    boolean monitored = !managed.isEmpty();
    managed.addAll(located.addresses());
    announced.addAll(managed);
    List<NodeFacts> all =
        nodes.values().stream()
            .map(n -> announced.contains(n.address()) ? n.asAnnounced() : n)
            .toList();
    NodeIdentities identities = new NodeIdentities(all, managed, located, lookup);
    if (monitored || located.usesNames()) {
      identities.omitAbandoned(first);
    }
    if (monitored) {
      identities.omitUnresolved();
    } else if (!located.map().routes().isEmpty()) {
      // A forwarded port does not reveal which node was behind it.
      identities.omitLost(n -> !n.refuses() && !n.address().equals(forced));
    }
    Facts facts =
        new Facts(target.group(), identities.nodes(), List.copyOf(monitors.values()))
            .withAliases(identities.aliases())
            .withOpenMonitors(settingsToo ? open(monitors) : List.of());
    if (survey.isInUse() && survey.hasAnswers() && (survey.hasState() || !facts.isSingleServer())) {
      facts =
          facts.withElection(
              survey.facts(facts.nodes().stream().map(NodeFacts::address).toList(), electionTalks));
    }
    facts = facts.withSettle(RepeatedOptions.settle(target, facts, survey.isManaged()));
    return sample.isZero() ? facts : facts.watched(rate(facts, sample), read(facts));
  }

  /**
   * Reads the registers, adds the nodes that only the record names, and removes other addresses of
   * the same nodes.
   */
  private ElectionSurvey election(Map<NodeAddress, NodeFacts> nodes, boolean settingsToo) {
    Set<NodeAddress> discovered = new LinkedHashSet<>(nodes.keySet());
    ElectionSearch search =
        new ElectionSearch(
            lookup,
            wanted -> {
              List<NodeAddress> more = wanted.stream().filter(a -> !nodes.containsKey(a)).toList();
              nodes.putAll(together(more, a -> node(a, settingsToo)));
              return registers(wanted.stream().map(nodes::get).toList());
            });
    ElectionSurvey survey = search.from(target, forced, discovered);
    nodes.keySet().retainAll(survey.located().select(discovered));
    return survey;
  }

  /** Returns the group's address for a node that the operator has given by name or by address. */
  public static NodeAddress identify(Facts facts, NodeAddress given) {
    List<NodeAddress> nodes = facts.nodes().stream().map(NodeFacts::address).toList();
    HostLookup names = new HostLookup();
    return facts.aliases().containsKey(given)
        ? facts.identify(given)
        : nodes.stream().filter(node -> names.isSame(given, node)).findFirst().orElse(given);
  }

  private List<ElectionQuestions.Answer> registers(Collection<NodeFacts> nodes) {
    List<NodeAddress> answering =
        nodes.stream().filter(NodeFacts::answered).map(NodeFacts::address).toList();
    return together(answering, this::register).values().stream().flatMap(Optional::stream).toList();
  }

  private Optional<ElectionQuestions.Answer> register(NodeAddress node) {
    try {
      return Optional.of(
          electionTalks.askAgainIfDropped(node, c -> new ElectionQuestions(c).ask(node)));
    } catch (JedisDataException e) {
      return Optional.of(ElectionQuestions.Answer.rejected(node, Connections.reason(e)));
    } catch (JedisException e) {
      return Optional.empty();
    }
  }

  /** The monitors that also serve a connection that has not authenticated. */
  private List<MonitorFacts> open(Map<NodeAddress, MonitorFacts> monitors) {
    List<NodeAddress> watching =
        monitors.keySet().stream().filter(a -> monitors.get(a).knowsGroup()).toList();
    return together(watching, a -> monitor(anonymousTalks, a)).values().stream()
        .filter(MonitorFacts::answered)
        .toList();
  }

  private Stream<NodeAddress> peers(MonitorFacts monitor) {
    return monitor.peers().stream().flatMap(p -> MonitorFacts.address(p).stream());
  }

  private static Stream<NodeAddress> watched(MonitorFacts monitor) {
    return Stream.concat(Stream.of(monitor.master()), monitor.replicas().stream())
        .flatMap(i -> MonitorFacts.address(i).stream());
  }

  private static Stream<NodeAddress> named(NodeFacts node) {
    return Stream.concat(
        node.info().masterAddress().stream().filter(a -> !a.equals(NodeFacts.NOBODY)),
        node.info().replicas().stream().map(NodeInfo.Replica::address));
  }

  /** Until an answer names nobody new. */
  private <T> Map<NodeAddress, T> rounds(
      Collection<NodeAddress> first,
      Function<NodeAddress, T> question,
      Function<T, Stream<NodeAddress>> names) {
    Map<NodeAddress, T> answers = new LinkedHashMap<>();
    Collection<NodeAddress> next = first;
    for (int i = 0; i < ROUNDS && !next.isEmpty(); i++) {
      Map<NodeAddress, T> fresh = together(next, question);
      answers.putAll(fresh);
      next =
          fresh.values().stream()
              .flatMap(names)
              .filter(a -> !answers.containsKey(a))
              .distinct()
              .limit(Math.max(0, MOST - answers.size()))
              .toList();
    }
    return answers;
  }

  private <T> Map<NodeAddress, T> together(
      Collection<NodeAddress> whom, Function<NodeAddress, T> question) {
    Map<NodeAddress, CompletableFuture<T>> slots = new LinkedHashMap<>();
    for (NodeAddress address : whom) {
      CompletableFuture<T> slot = new CompletableFuture<>();
      slots.put(address, slot);
      threads.start("ask-" + address, () -> fill(slot, () -> question.apply(address)));
    }
    Map<NodeAddress, T> answers = new LinkedHashMap<>();
    slots.forEach((address, slot) -> answers.put(address, slot.join()));
    return answers;
  }

  /** Each question ends by itself: all its waits are bounded. */
  private static <T> void fill(CompletableFuture<T> slot, Supplier<T> question) {
    try {
      slot.complete(question.get());
    } catch (RuntimeException | Error e) {
      slot.completeExceptionally(e);
    }
  }

  private MonitorFacts monitor(NodeAddress monitor) {
    return monitor(monitorTalks, monitor);
  }

  private MonitorFacts monitor(BriefTalks talks, NodeAddress monitor) {
    try {
      return talks.ask(monitor, c -> new MonitorQuestions(c, target.group()).ask(monitor));
    } catch (JedisException e) {
      return MonitorFacts.silent(
          monitor,
          MonitorQuestions.host(monitor),
          reason(monitor, e, target.monitorLogin(), "--sentinel-tls"),
          refuses(e));
    }
  }

  private NodeFacts node(NodeAddress node, boolean settingsToo) {
    try {
      NodeFacts facts =
          nodeTalks.askAgainIfDropped(
              node, c -> new NodeQuestions(c, clock).ask(node, settingsToo));
      lookup.search(node, ip -> runId(node, ip));
      return facts;
    } catch (JedisException e) {
      return NodeFacts.silent(node, reason(node, e, target.nodeLogin(), "--tls"), refuses(e));
    }
  }

  private Optional<String> runId(NodeAddress name, InetAddress ip) {
    try {
      String info = nodeTalks.askAt(name, ip, c -> Connections.ask(c, Command.INFO, "server"));
      return Optional.of(NodeInfo.parse(info).runId());
    } catch (JedisException e) {
      return Optional.empty();
    }
  }

  private static String reason(
      NodeAddress server, JedisException e, JedisClientConfig login, String tlsOption) {
    if (refuses(e) || e.getSuppressed().length > 0) { // It replied, or accepted no connection.
      return Connections.reason(e);
    }
    if (TlsProbe.serverLacksTls(server, login)) {
      return "the port does not use TLS, so omit " + tlsOption;
    }
    boolean dropped = !(e.getCause() instanceof SocketTimeoutException);
    return dropped && TlsProbe.serverRequiresTls(server, login)
        ? "the port requires TLS, so add " + tlsOption
        : Connections.reason(e);
  }

  /** A reply, if not the one that was wanted. */
  private static boolean refuses(JedisException e) {
    return e instanceof JedisDataException;
  }

  /** Growth of the master's stream. */
  private OptionalLong rate(Facts facts, Duration sample) {
    OptionalLong before = offset(facts);
    long start = clock.nanos();
    if (before.isEmpty() || !DaemonThreads.pause(sample.toMillis())) {
      return OptionalLong.empty();
    }
    OptionalLong after = offset(facts);
    double seconds = (clock.nanos() - start) / 1e9;
    return after.isEmpty()
        ? after
        : OptionalLong.of(
            Math.max(0, Math.round((after.getAsLong() - before.getAsLong()) / seconds)));
  }

  /** Replicas that have looked keys up since they were asked. */
  private List<NodeAddress> read(Facts facts) {
    Map<NodeAddress, Long> before = new HashMap<>();
    facts.replicas().forEach(r -> before.put(r.address(), r.lookups()));
    return together(before.keySet(), n -> node(n, false)).values().stream()
        .filter(r -> r.replica() && r.lookups() > before.get(r.address()))
        .map(NodeFacts::address)
        .sorted()
        .toList();
  }

  private OptionalLong offset(Facts facts) {
    return facts.master().stream()
        .map(m -> node(m.address(), false))
        .filter(NodeFacts::answered)
        .mapToLong(NodeFacts::offset)
        .findFirst();
  }

  @Override
  public void close() {
    nodeTalks.close();
    monitorTalks.close();
    anonymousTalks.close();
    electionTalks.close();
    threads.close();
  }
}
