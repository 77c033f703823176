package io.github.jedisfailover.internal.monitor.election;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.IdleConnection;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.identity.Lookup;
import io.github.jedisfailover.internal.monitor.election.managers.OtherManagers;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.KeyspaceEventsWarning;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** What all parts of one {@link Participant} share: its settings, the time and its connections. */
@NullMarked
final class Context {
  /** A time in the distant past. Differences with it do not overflow. */
  static final long NEVER = Long.MIN_VALUE / 4;

  private static final long SETTLE_RETRY_MILLIS = 5_000;

  final MasterSettings settings;
  final Departures departures;
  final LongSupplier random;

  /** Names this participant's connections, and a group that it founds. */
  final String id;

  final List<ElectionAction> actions = new ArrayList<>();
  final Map<Long, NodeChannel> channels = new TreeMap<>();

  /**
   * The state of each subscription, by route. A new leader starts with what it has seen as a
   * follower.
   */
  final Map<NodeAddress, IdleConnection> subscriptions = new TreeMap<>();

  final Routes routes;
  final OtherManagers managers = new OtherManagers();
  final KeyspaceEventsWarning keyspaceEvents = new KeyspaceEventsWarning();

  boolean warnedOfRewrite;
  long now;
  long wakeAt;

  /** Until when an operator is expected to choose the master. A rejected command is repeated. */
  long settlesUntil = NEVER;

  /** The highest term for which this participant has resigned. Its next one exceeds that. */
  long outbidBy;

  /** The run ID of a master that the client used before the first election; else empty. */
  String usedWithoutLeader = "";

  private long lastLink;

  Context(MasterSettings settings, Departures departures, LongSupplier random) {
    this.settings = settings;
    this.departures = departures;
    this.random = random;
    this.id = Long.toHexString(random.getAsLong() | Long.MIN_VALUE);
    routes = new Routes(this, settings.name());
  }

  /** The configured nodes, with the addresses under which the group knows them. */
  CoreInput.Seeds nodes() {
    return routes.map().seeds();
  }

  List<NodeAddress> seeds() {
    return nodes().seeds();
  }

  /** The configured nodes, as this client reaches them. */
  List<NodeAddress> seedRoutes() {
    return routes.lookup().seeds().seeds();
  }

  NodeAddress route(NodeAddress node) {
    return routes.map().route(node);
  }

  NodeAddress addressOf(NodeAddress route) {
    return routes.map().addressOf(route);
  }

  /** The seeds, and the addresses at which the record knows those that are host names. */
  Set<NodeAddress> configured(ElectionRecord record) {
    Set<NodeAddress> configured = new TreeSet<>(seeds());
    record
        .group()
        .nodes()
        .names()
        .forEach(
            (name, address) -> {
              if (seeds().contains(name) || nodes().names().containsKey(name)) {
                configured.add(address);
              }
            });
    return configured;
  }

  /** Returns the node that a server, a Sentinel or an operator means by this address. */
  NodeAddress asConfigured(NodeAddress told) {
    return nodes().names().getOrDefault(told, addressOf(asRoute(told)));
  }

  /** Returns the configured route that this address stands for, or else the address. */
  NodeAddress asRoute(NodeAddress told) {
    Lookup lookup = routes.lookup();
    return seedRoutes().stream()
        .filter(
            seed ->
                seed.port() == told.port() && told.host().equals(lookup.hosts().get(seed.host())))
        .findFirst()
        .orElse(lookup.seeds().names().getOrDefault(told, told));
  }

  /**
   * Requests the address of a host name that only the servers use, and returns whether it is
   * outstanding. A record must not know some named nodes by address and others by name.
   */
  boolean awaitsLookup(NodeAddress node) {
    boolean unknown =
        !nodes().names().isEmpty() && !IpText.isIp(node.host()) && !seeds().contains(node);
    if (unknown) {
      actions.add(new ElectionAction.AddNode(node));
    }
    return unknown;
  }

  NodeChannel connect(
      NodeAddress node, NodeAddress route, Consumer<ElectionInput.LinkLost> onLoss) {
    NodeChannel channel = new NodeChannel(this, ++lastLink, node, route, onLoss);
    channels.put(lastLink, channel);
    actions.add(new ElectionAction.Connect(lastLink, route));
    return channel;
  }

  /** Whether the time has come. If it has not, the participant is woken then. */
  boolean isDue(long time) {
    if (now < time) {
      wakeAt = Math.min(wakeAt, time);
    }
    return now >= time;
  }

  /** Called for each command that has not been answered yet. */
  void awaits(Order order) {
    if (order instanceof Order.Settle settle) {
      settlesUntil = now + SETTLE_RETRY_MILLIS;
      routes.force(asRoute(settle.node()));
    }
  }

  long randomBelow(long bound) {
    return Math.floorMod(random.getAsLong(), bound);
  }

  void tell(CoreAction action) {
    actions.add(new ElectionAction.Tell(action));
  }

  void log(CoreAction.Level level, String text) {
    tell(new CoreAction.Note(level, text));
  }
}
