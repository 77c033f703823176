package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.IdleConnection;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** Connects the core to the nodes: reports their connections to it, and sends its commands. */
@NullMarked
final class CoreLinks {
  private final Context context;
  private final LeaderLinks links;
  private final LeaderAddresses addresses;
  private final Commits commits;
  private final Inbox inbox;
  private final Set<NodeAddress> watched = new TreeSet<>();

  /** The connection to each node that the core knows of. Its commands go to no later one. */
  private final Map<NodeAddress, Seizure> connections = new HashMap<>();

  private CoreInput.Seeds fedSeeds;
  private Map<String, String> fedHosts = Map.of();
  private Map<NodeAddress, NodeAddress> fedRoutes;

  CoreLinks(
      Context context, LeaderLinks links, LeaderAddresses addresses, Commits commits, Inbox inbox) {
    this.context = context;
    this.links = links;
    this.addresses = addresses;
    this.commits = commits;
    this.inbox = inbox;
    fedSeeds = context.routes().map().sharedSeeds();
    fedRoutes = context.routes().map().routes();
  }

  /** Gives a new core its group. */
  void watch(ElectionRecord first) {
    feedNodes();
    inbox.feed(
        new CoreInput.Watch(
            context.settings().with(MasterOption.COPIES, first.copies()),
            first.master(),
            fedSeeds.seeds(),
            true,
            fedSeeds.names()));
  }

  /**
   * Sends a command, such as a promotion, over the seized connection that the core knows of. If a
   * successor has closed that connection, the command is lost. It is never sent over a new one.
   */
  void execute(CoreAction.ToLink command) {
    NodeAddress node = command.target().address();
    if (command instanceof CoreAction.KillScript kill) {
      // A node cannot be seized during a script, and a kill changes neither data nor roles.
      context.emit(new ElectionAction.KillScript(kill, context.dialAddress(node)));
    }
    links
        .carrier(node)
        .filter(link -> link.seizure == connections.get(node))
        .ifPresent(link -> addresses.execute(command, link));
  }

  void open(NodeAddress node) {
    watched.add(node);
    linkUp(node);
    feedSubscription(node);
  }

  void close(NodeAddress node) {
    watched.remove(node);
    connections.remove(node);
  }

  /** Reconnects to a node that is known by its host name. */
  void cut(NodeAddress node) {
    if (commits.latest().group().nodes().names().containsKey(node)) {
      links
          .carrier(node)
          .ifPresent(link -> link.seizure().channel.fail("its host name may have moved"));
    }
  }

  /** Keeps connections to the members and to the nodes that the core watches. */
  void keepConnections() {
    ElectionRecord record = commits.withAddressesInUse();
    Set<NodeAddress> nodes = record.members().all();
    nodes.addAll(watched);
    context.routes().use(record);
    links.keep(nodes);
    addresses.retain(nodes);
  }

  void joined(NodeAddress node) {
    addresses.joined(links.seizure(node));
    linkUp(node);
  }

  private void linkUp(NodeAddress node) {
    links
        .carrier(node)
        .map(LeaderLink::seizure)
        .ifPresent(seizure -> inbox.feedLazily(() -> adopt(node, seizure)));
  }

  private Optional<CoreInput> adopt(NodeAddress node, Seizure seizure) {
    boolean isNew = watched.contains(node) && connections.put(node, seizure) != seizure;
    return isNew ? Optional.of(new CoreInput.LinkUp(target(node))) : Optional.empty();
  }

  void linkDown(NodeAddress node, ElectionInput.LinkLost loss) {
    inbox.feedLazily(
        () -> {
          connections.remove(node);
          return Optional.of(new CoreInput.LinkDown(target(node), loss.reason(), loss.sign()));
        });
  }

  void fromNode(CoreInput.FromLink input) {
    inbox.feedLazily(() -> translate(input));
  }

  private Optional<CoreInput> translate(CoreInput.FromLink input) {
    NodeAddress node = input.target().address();
    if (!connections.containsKey(node)) {
      return Optional.empty();
    }
    return Optional.of(
        links
            .carrier(node)
            .map(link -> addresses.read(input, link, commits.latest()))
            .orElse(input));
  }

  /** Tells the core what has changed about the configured nodes. */
  void feedNodes() {
    Map<String, String> hosts = context.routes().lookup().hosts();
    boolean resolved = !hosts.equals(fedHosts);
    if (resolved) {
      fedHosts = hosts;
      new TreeMap<>(hosts).forEach((host, ip) -> inbox.feed(new CoreInput.HostResolved(host, ip)));
    }
    NodeMap map = context.routes().map();
    if (resolved && commits.committed() != null || !map.sharedSeeds().equals(fedSeeds)) {
      fedSeeds = map.sharedSeeds();
      inbox.feed(fedSeeds);
    }
    if (!map.routes().equals(fedRoutes)) {
      fedRoutes = map.routes();
      watched.forEach(this::feedSubscription);
    }
  }

  void feedSubscription(NodeAddress node) {
    IdleConnection state = context.subscription(context.dialAddress(node));
    if (state != null) {
      inbox.feed(new CoreInput.IdleChanged(target(node), state));
    }
  }

  /** A subscription notices a crash at once, and the command connection only at its next use. */
  void subscriptionLost(NodeAddress node) {
    links.carrier(node).ifPresent(link -> link.execute(new CoreAction.Ping(target(node))));
  }

  /** This client cannot tell a lost host from a busy master until it reaches the master again. */
  void forgetSubscriptionLoss(NodeAddress master) {
    if (context.subscription(context.dialAddress(master)) != IdleConnection.OPEN) {
      context.noteSubscription(context.dialAddress(master), IdleConnection.UNKNOWN);
      feedSubscription(master);
    }
  }

  void reconnectIfSilent(NodeAddress master) {
    links
        .carrier(master)
        .map(link -> link.seizure().channel)
        .filter(channel -> channel.waitingMillis() > 0)
        .ifPresent(channel -> channel.fail("no reply, although the replicas reach it"));
  }

  private Target.Redis target(NodeAddress node) {
    return new Target.Redis(context.settings().name(), node);
  }
}
