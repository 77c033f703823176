package io.github.jedisfailover.internal.monitor.election;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.IdleConnection;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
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

  /** The state of each subscription. A new leader starts with what it has seen as a follower. */
  final Map<NodeAddress, IdleConnection> subscriptions = new TreeMap<>();

  ElectionInput.Nodes nodes;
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
    this.nodes =
        new ElectionInput.Nodes(
            new CoreInput.Seeds(settings.name(), List.of(), Map.of()), Map.of());
  }

  List<NodeAddress> seeds() {
    return nodes.seeds().seeds();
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
              if (seeds().contains(name) || nodes.seeds().names().containsKey(name)) {
                configured.add(address);
              }
            });
    return configured;
  }

  /** Returns the seed that a server or a Sentinel means by this address, or else the address. */
  NodeAddress asConfigured(NodeAddress told) {
    return seeds().stream()
        .filter(
            seed ->
                seed.port() == told.port() && told.host().equals(nodes.hosts().get(seed.host())))
        .findFirst()
        .orElse(nodes.seeds().names().getOrDefault(told, told));
  }

  /**
   * Requests the address of a host name that only the servers use, and returns whether it is
   * outstanding. A record must not know some named nodes by address and others by name.
   */
  boolean awaitsLookup(NodeAddress node) {
    boolean unknown =
        !nodes.seeds().names().isEmpty() && !IpText.isIp(node.host()) && !seeds().contains(node);
    if (unknown) {
      actions.add(new ElectionAction.AddNode(node));
    }
    return unknown;
  }

  NodeChannel connect(NodeAddress node, Consumer<ElectionInput.LinkLost> onLoss) {
    NodeChannel channel = new NodeChannel(this, ++lastLink, node, onLoss);
    channels.put(lastLink, channel);
    actions.add(new ElectionAction.Connect(lastLink, node));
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
    settlesUntil = order instanceof Order.Settle ? now + SETTLE_RETRY_MILLIS : settlesUntil;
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
