package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.base.text.Problem.Kind;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.IdleConnection;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.election.context.AbsenceCause;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Registers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The leader's connections to the members and to all nodes that its core watches. */
@NullMarked
final class LeaderLinks implements Seizure.Owner, Commits.Store {
  /** A node that has not answered for this long no longer counts for the leader's majority. */
  private static final long UNRESPONSIVE_MILLIS = 3_000;

  private static final int MAX_OUTSTANDING = 4;
  private static final long PROBE_MILLIS = 1_000;

  /** Receives what happens to the connections. */
  interface Listener {
    void linkDown(NodeAddress node, ElectionInput.LinkLost loss);

    void resign(String reason);
  }

  private final Context context;
  private final String rank;
  private final ElectionRecord first;
  private final Listener listener;
  private final HistoryKeeper history;
  private final Map<NodeAddress, LeaderLink> links = new TreeMap<>();

  /**
   * @param first the first record of the term
   * @param elected the connections with which the election was won
   */
  LeaderLinks(
      Context context,
      String rank,
      ElectionRecord first,
      Collection<Seizure> elected,
      HistoryKeeper history,
      Listener listener) {
    this.context = context;
    this.rank = rank;
    this.first = first;
    this.listener = listener;
    this.history = history;
    for (Seizure seizure : elected) {
      if (seizure.isSeized()) {
        LeaderLink link = new LeaderLink(context, seizure.channel.node());
        link.seizure = seizure;
        link.state = LeaderLink.State.JOINED;
        links.put(link.address, link);
        seizure.handTo(this);
        history.adopt(seizure.report().register(), first);
      }
    }
  }

  @Override
  public String rank() {
    return rank;
  }

  @Override
  public boolean insists() {
    return false;
  }

  /**
   * Resigns if the node knows a later term. A deposed leader would otherwise reconnect at once, and
   * close its successor's connection.
   */
  @Override
  public String objection(NodeReport node) {
    String foreign = Registers.whyForeign(node, first.group().name(), first.groupId());
    Objects.requireNonNull(links.get(node.address())).foreign = foreign;
    if (foreign.isEmpty() && node.register().promised() > first.term()) {
      context.noteOutbid(node.register().promised());
      listener.resign(node.address() + " knows a later term");
      return "it knows a later term";
    }
    return foreign;
  }

  @Override
  public void rejected(NodeAddress node, String reason) {
    Objects.requireNonNull(links.get(node)).foreign = reason;
  }

  @Override
  public Collection<Seizure> seizures() {
    List<Seizure> seizures = new ArrayList<>();
    for (LeaderLink link : links.values()) {
      if (link.seizure != null) {
        seizures.add(link.seizure);
      }
    }
    return seizures;
  }

  @Override
  public void lost(Seizure seizure, ElectionInput.LinkLost loss) {
    Objects.requireNonNull(links.get(seizure.channel.node())).lost(loss);
    listener.linkDown(seizure.channel.node(), loss);
  }

  /** Keeps connections to exactly these nodes. */
  void keep(Set<NodeAddress> nodes) {
    nodes.forEach(node -> links.computeIfAbsent(node, any -> new LeaderLink(context, node)));
    for (LeaderLink link : List.copyOf(links.values())) {
      boolean erasing = link.isJoined() && link.seizure().channel.outstanding() > 0;
      if (!nodes.contains(link.address) && !erasing) {
        Optional.ofNullable(link.seizure).ifPresent(s -> s.channel.fail("it has left the group"));
        links.remove(link.address);
      }
    }
    for (Seizure seizure : seizures()) {
      if (!seizure.channel.route().equals(context.dialAddress(seizure.channel.node()))) {
        seizure.channel.fail("its route has changed", CoreInput.LinkDown.Sign.NONE);
      }
    }
    links.values().forEach(link -> link.advance(this));
    // The core does not watch a configured route that leads to another node or may be private.
    for (NodeAddress route : context.seedRoutes()) {
      NodeAddress node = context.addressOf(route);
      if (!nodes.contains(node) || !context.routes().map().hasRoute(node, route)) {
        context.routes().probe(route, PROBE_MILLIS);
      }
    }
  }

  /** Lets the nodes that were seized until now join after the next commit, if there are any. */
  boolean beginJoins(ElectionRecord latest) {
    boolean any = false;
    for (LeaderLink link : links.values()) {
      if (link.state == LeaderLink.State.SEIZING
          && link.seizure != null
          && link.seizure.isSeized()) {
        link.state = LeaderLink.State.JOINING;
        history.adopt(link.seizure.report().register(), latest);
        any = true;
      }
    }
    return any;
  }

  /** Called after a commit. Returns the nodes that have joined. */
  List<NodeAddress> finishJoins() {
    List<NodeAddress> joined = new ArrayList<>();
    for (LeaderLink link : links.values()) {
      if (link.state == LeaderLink.State.JOINING) {
        link.state = LeaderLink.State.JOINED;
        link.problem = "";
        joined.add(link.address);
      }
    }
    return joined;
  }

  /** The link that carries the commands for this node; empty unless the node has joined. */
  Optional<LeaderLink> carrier(NodeAddress node) {
    return Optional.ofNullable(carrierOf(links.get(node)));
  }

  private @Nullable LeaderLink carrierOf(@Nullable LeaderLink link) {
    if (link == null || !link.isJoined()) {
      return null;
    }
    return link.seizure().isAlias() ? links.get(link.seizure().carrier().channel.node()) : link;
  }

  Seizure seizure(NodeAddress node) {
    return Objects.requireNonNull(links.get(node)).seizure();
  }

  /** Every step comes here several times. A stream would cost much before it is compiled. */
  List<LeaderLink> carriers(Collection<NodeAddress> nodes) {
    List<LeaderLink> carriers = new ArrayList<>();
    for (NodeAddress node : nodes) {
      LeaderLink carrier = carrierOf(links.get(node));
      if (carrier != null && !carriers.contains(carrier)) {
        carriers.add(carrier);
      }
    }
    return carriers;
  }

  @Override
  public void write(ElectionRecord record, Members holders, boolean masterMustSave) {
    LeaderLink saving = masterMustSave ? carrier(record.master()).orElse(null) : null;
    List<LeaderLink> members = carriers(holders.all());
    members.forEach(link -> link.write(record, history.text(), link == saving));
    if (saving != null && !members.contains(saving)) {
      saving.savePromotion();
    }
  }

  @Override
  public List<NodeReport> acknowledging(ElectionRecord record) {
    return joined(link -> link.hasStored(record));
  }

  /** The nodes that have joined and answer. */
  List<NodeReport> responsive() {
    return joined(link -> link.seizure().channel.waitingMillis() < UNRESPONSIVE_MILLIS);
  }

  /** Explains the loss of the majority. A successor begins by closing the leader's connections. */
  String whyNoMajority() {
    return links.values().stream().anyMatch(link -> !link.isJoined() && link.closedByNode)
        ? "its connections were closed. This is expected if a node stops, or if another client or the command line takes over for a switchover"
        : "it no longer reaches a majority of the nodes";
  }

  private List<NodeReport> joined(Predicate<LeaderLink> condition) {
    List<NodeReport> reports = new ArrayList<>();
    for (LeaderLink link : links.values()) {
      LeaderLink carrier = carrierOf(link);
      if (carrier != null && condition.test(carrier)) {
        reports.add(link.seizure().report());
      }
    }
    return reports;
  }

  /** The members' last replies to {@link ElectionChannels#COUNT_SUBSCRIBERS}. */
  Stream<Object> subscribers(Members members) {
    return carriers(members.all()).stream().map(link -> link.subscribers);
  }

  /** The {@code copies} that the clients on each member ask for. */
  Stream<CopiesWish> wishes(Members members) {
    return carriers(members.all()).stream()
        .flatMap(link -> Stream.of(ElectionChannels.wish(link.subscribers), link.names.wish()));
  }

  /** Any node of the group can become the master, also one that is no member of the election. */
  void compareKeyspaceEvents(ElectionRecord record) {
    Map<NodeAddress, String> values = new TreeMap<>();
    for (LeaderLink link : carriers(record.nodes())) {
      NodeReport.setting(link.keyspaceEvents).ifPresent(value -> values.put(link.address, value));
    }
    context
        .keyspaceEvents()
        .check(values, context.now())
        .ifPresent(warning -> context.log(CoreAction.Level.WARNING, warning));
  }

  /** Erases the registers of the nodes that are no longer members. */
  void release(Members before, Members after) {
    List<LeaderLink> remaining = carriers(after.all());
    carriers(before.all()).stream()
        .filter(link -> !remaining.contains(link))
        .forEach(LeaderLink::erase);
  }

  /**
   * Publishes on the members except the master. There {@code PUBLISH} would be replicated, and
   * would block the connection while writes are paused.
   */
  void publish(Heartbeat heartbeat) {
    List<List<String>> command =
        List.of(List.of("PUBLISH", ElectionChannels.HEARTBEAT, heartbeat.text()));
    LeaderLink master = carrier(heartbeat.record().master()).orElse(null);
    for (LeaderLink link : carriers(heartbeat.record().members().all())) {
      if (link != master && link.seizure().channel.outstanding() < MAX_OUTSTANDING) {
        link.seizure().channel.send(command, replies -> link.names.published(replies.get(0)));
      }
    }
  }

  /** Whether the nodes that have joined have answered all requests. */
  boolean areIdle() {
    return carriers(links.keySet()).stream()
        .allMatch(link -> link.seizure().channel.outstanding() == 0);
  }

  /** Whether a node that the leader holds rejects the register. */
  boolean hasRejection() {
    return links.values().stream().anyMatch(link -> link.isJoined() && !link.problem.isEmpty());
  }

  /** Adds a remark if members take no part in commits, or may reject those of a failover. */
  Readiness withAbsentMembers(Readiness core, ElectionRecord record) {
    List<NodeReport> able = new ArrayList<>(responsive());
    List<String> absent = new ArrayList<>();
    for (NodeAddress member : record.members().all()) {
      String problem = Optional.ofNullable(links.get(member)).map(link -> link.problem).orElse("");
      if (!problem.isEmpty() || able.stream().noneMatch(node -> node.address().equals(member))) {
        able.removeIf(node -> node.address().equals(member));
        absent.add(member + ": " + (problem.isEmpty() ? "no reply" : problem));
      }
    }
    able.removeIf(node -> node.address().equals(record.master()));
    List<String> obstacles = new ArrayList<>(core.obstacles());
    List<String> limits = new ArrayList<>(core.limits());
    String missing = absent.isEmpty() ? "" : " (" + String.join(", ", absent) + ")";
    if (!record.members().hasMajority(able)) {
      obstacles.add(
          AbsenceCause.NO_SPARE_NODE
              + missing
              + ". "
              + (absent.isEmpty()
                  ? "Run at least three nodes"
                  : AbsenceCause.remedies(absent, context.login())));
    } else if (!absent.isEmpty()) {
      limits.add(
          "Not all nodes take part in node election"
              + missing
              + ". "
              + AbsenceCause.remedies(absent, context.login()));
    }
    for (LeaderLink link : links.values()) {
      if (!link.foreign.isEmpty() && !record.members().all().contains(link.address)) {
        limits.add(
            "%s%s. Other clients may use another master. Run jedis-failover doctor with all nodes"
                .formatted(Kind.UNMANAGED.about(link.address), link.foreign));
      }
    }
    if (carriers(record.members().all()).stream().anyMatch(LeaderLink::isNearlyFull)) {
      limits.add(
          "A failover may not succeed, because the election state is close to the length that this version of Redis can store. Upgrade to Redis 7 or later, or use fewer replicas");
    }
    return new Readiness(obstacles, limits, List.of());
  }

  void close() {
    for (Seizure seizure : seizures()) {
      seizure.channel.close();
      if (context.subscription(seizure.channel.route()) != IdleConnection.OPEN) {
        context.routes().forget(seizure.channel.route());
      }
    }
  }
}
