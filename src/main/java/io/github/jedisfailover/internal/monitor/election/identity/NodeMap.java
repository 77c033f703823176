package io.github.jedisfailover.internal.monitor.election.identity;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Registers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Maps the addresses in a record to one client's routes, and the client's configured nodes to the
 * record. Immutable.
 *
 * <p>A restarted node that has a host name and is reached directly at another address has moved.
 * The core judges that, so the address is passed on as the answer for its name. In all other cases
 * the node keeps its recorded address, and the client gets a route for it.
 */
@NullMarked
public final class NodeMap {
  private final Lookup lookup;
  private final @Nullable ElectionRecord record;
  private final Map<NodeAddress, NodeReport> seen = new TreeMap<>();
  private final Map<NodeAddress, String> rejections = new TreeMap<>();
  private final Map<String, String> labels = new HashMap<>();

  /** The routes that differ from the recorded address, by that address. */
  private final Map<NodeAddress, NodeAddress> routes = new TreeMap<>();

  private final CoreInput.Seeds seeds;
  private final CoreInput.Seeds shared;

  /** The map without a record, in which each route stands for itself. */
  public NodeMap(Lookup lookup) {
    this.lookup = lookup;
    record = null;
    seeds = lookup.seeds();
    shared = seeds;
  }

  /**
   * @param reports the running processes, each with its route as the address
   * @param forced the route of a node that an operator has chosen, which overrides the labels
   * @param previous supplies the routes of nodes that are down or have restarted without a label
   */
  public NodeMap(
      Lookup lookup,
      ElectionRecord record,
      Collection<NodeReport> reports,
      @Nullable NodeAddress forced,
      NodeMap previous) {
    this.lookup = lookup;
    this.record = record;
    Identities identities = new Identities(record, reports, lookup);
    Set<NodeAddress> unusable = new TreeSet<>();
    for (NodeReport node : reports) {
      String rejection = node.address().equals(forced) ? "" : identities.whyRejected(node);
      if (!Registers.whyForeign(node, record.group().name(), record.groupId()).isEmpty()) {
        unusable.add(node.address());
      } else if (!rejection.isEmpty()) {
        unusable.add(node.address());
        rejections.put(node.address(), rejection);
      } else {
        seen.put(node.address(), node);
        labels.put(node.runId(), identities.label(node));
      }
    }
    findRoutes(record, identities, previous, unusable);
    shared = new NameLocations(this, record, identities, lookup, seen, unusable).seeds(previous);
    Set<NodeAddress> all = new LinkedHashSet<>(shared.seeds());
    for (NodeAddress route : lookup.seeds().seeds()) {
      if (hasPrivatePorts() && lookup.isLoopback(route)) {
        all.add(addressOf(route));
      }
    }
    seeds = new CoreInput.Seeds(shared.masterName(), List.copyOf(all), shared.names());
  }

  private void findRoutes(
      ElectionRecord known, Identities identities, NodeMap previous, Set<NodeAddress> unusable) {
    Set<NodeAddress> recorded = known.nodes();
    List<NodeReport> configured =
        seen.values().stream()
            .filter(node -> lookup.contains(node.address()) && lookup.isResolved(node.address()))
            .toList();
    Set<NodeAddress> placed = new HashSet<>();
    Set<NodeAddress> used = new HashSet<>();
    List<Function<NodeReport, Optional<NodeAddress>>> evidence =
        List.of(
            node -> known.addressOf(node.runId()),
            node -> identities.entry(node).map(entry -> place(known, node, entry, previous)),
            node -> previous.recordedFor(node.address()).filter(any -> !isAddress(node.address())),
            node -> recordedAlias(node, recorded));
    for (Function<NodeReport, Optional<NodeAddress>> rule : evidence) {
      for (NodeReport node : configured) {
        if (used.contains(node.address())) {
          continue;
        }
        NodeAddress address = rule.apply(node).filter(recorded::contains).orElse(null);
        if (address != null && used.add(node.address()) && !isTaken(address, node, identities)) {
          NodeReport direct = seen.get(address);
          boolean listed =
              lookup.contains(address) && direct != null && direct.runId().equals(node.runId());
          if (placed.add(address) && !listed) {
            routes.put(address, node.address());
          }
        }
      }
    }
    // A new node behind a forwarded port joins under its own address.
    for (NodeReport node : configured) {
      NodeAddress own = node.local();
      if (hasPrivatePorts()
          && own != null
          && lookup.isLoopback(node.address())
          && !lookup.isLoopback(own)
          && !used.contains(node.address())
          && placed.add(own)) {
        routes.put(own, node.address());
      }
    }
    previous.routes.forEach(
        (address, route) -> {
          boolean down = !seen.containsKey(route) && !unusable.contains(route) && !isAddress(route);
          if (down && lookup.contains(route) && recorded.contains(address) && placed.add(address)) {
            routes.put(address, route);
          }
        });
  }

  /** Whether the group knows its nodes by other addresses than this client's loopback ports. */
  boolean hasPrivatePorts() {
    return !routes.isEmpty()
        || record != null && record.members().all().stream().noneMatch(lookup::isLoopback);
  }

  /** Whether the route has become a member's recorded address. */
  boolean isAddress(NodeAddress route) {
    return record != null
        && (record.master().equals(route) || record.members().all().contains(route));
  }

  /** Whether the recorded process of this address still answers there. */
  private boolean isTaken(NodeAddress address, NodeReport node, Identities identities) {
    NodeReport direct = seen.get(address);
    return direct != null
        && !identities.isRecorded(node)
        && !direct.runId().equals(node.runId())
        && Objects.requireNonNull(record).addressOf(direct.runId()).equals(Optional.of(address));
  }

  /** The address of a restarted node: its route if it has moved, and otherwise the recorded one. */
  private NodeAddress place(
      ElectionRecord known, NodeReport node, LabelledNode entry, NodeMap previous) {
    NodeAddress route = node.address();
    Map<NodeAddress, NodeAddress> bound = known.group().nodes().names();
    Optional<NodeAddress> name = entry.names().stream().filter(bound::containsKey).findFirst();
    NodeAddress address = name.map(bound::get).orElse(entry.address());
    boolean sharedName =
        bound.keySet().stream().anyMatch(n -> route.equals(lookup.seeds().names().get(n)));
    boolean translated = node.local() != null && !lookup.resolve(route).equals(node.local());
    boolean privateRoute =
        previous.routes.containsValue(route) && translated
            || lookup.isLoopback(route) != lookup.isLoopback(address)
            || translated && !sharedName
            || !IpText.isIp(route.host());
    boolean named =
        name.map(n -> n.port() == route.port()).orElse(lookup.seeds().names().containsValue(route));
    return named && !privateRoute ? route : address;
  }

  /** A recorded address that also leads to this process, or that the server reports as its own. */
  private Optional<NodeAddress> recordedAlias(NodeReport node, Set<NodeAddress> recorded) {
    Stream<NodeAddress> aliases =
        seen.values().stream()
            .filter(other -> other.runId().equals(node.runId()))
            .map(NodeReport::address);
    Stream<NodeAddress> own =
        Stream.ofNullable(node.local())
            .filter(local -> !lookup.isLoopback(local) && !seen.containsKey(local));
    Members members = Objects.requireNonNull(record).members();
    return Stream.of(Stream.of(node.address()), aliases, own)
        .flatMap(addresses -> addresses)
        .filter(recorded::contains)
        .min(Comparator.comparing(address -> !members.all().contains(address)));
  }

  private Optional<NodeAddress> recordedFor(NodeAddress route) {
    return routes.keySet().stream().filter(a -> route.equals(routes.get(a))).findFirst();
  }

  /** The address under which the group knows the node at this route. */
  public NodeAddress addressOf(NodeAddress route) {
    return routes.isEmpty() ? route : recordedFor(route).orElse(route);
  }

  /**
   * Returns where this client connects for the address. There is no route if the address leads this
   * client to one node, and means something else to the group.
   */
  public Optional<NodeAddress> route(NodeAddress address) {
    NodeAddress identified = routes.get(address);
    if (identified != null) {
      return Optional.of(identified);
    }
    boolean leadsToOtherNode = routes.containsValue(address);
    if (record != null && leadsToOtherNode && meansAnotherNode(record, address)) {
      return Optional.empty();
    }
    return Optional.of(forwarded(address));
  }

  /** Whether one node's route must not count as a second address of that node. */
  private boolean meansAnotherNode(ElectionRecord known, NodeAddress route) {
    boolean namesMaster = route.equals(known.master());
    boolean privatePort = lookup.isLoopback(route) && !isAddress(route);
    boolean namesLabel = known.labels().stream().anyMatch(node -> node.address().equals(route));
    return namesMaster || privatePort || namesOtherProcess(known, route) || namesLabel;
  }

  /**
   * Works like {@link #route} for a node that cannot be skipped. Without a route, the result
   * refuses connections, so that the node counts as down.
   */
  public NodeAddress dialAddress(NodeAddress address) {
    return route(address).orElse(CoreAction.Detach.NOBODY);
  }

  /** Whether this client reaches the address at this route. */
  public boolean hasRoute(NodeAddress address, NodeAddress route) {
    return route(address).filter(route::equals).isPresent();
  }

  /** A member that is recorded by a forwarded port can also be recorded by its own address. */
  private boolean namesOtherProcess(ElectionRecord known, NodeAddress route) {
    GroupRecord.Member recorded = known.group().nodes().record().members().get(route);
    NodeReport node = seen.get(route);
    return recorded != null
        && !(node != null
            && node.runId().equals(recorded.runId())
            && lookup.isLoopback(addressOf(route)));
  }

  /** The master lists a replica by its own address, which the core must recognize as an alias. */
  private NodeAddress forwarded(NodeAddress own) {
    if (lookup.contains(own) || seen.containsKey(own) || isAddress(own) || lookup.isLoopback(own)) {
      return own;
    }
    List<NodeAddress> ports =
        seen.values().stream()
            .filter(node -> own.equals(node.local()) && lookup.isLoopback(node.address()))
            .map(NodeReport::address)
            .toList();
    return ports.size() == 1 ? ports.get(0) : own;
  }

  /** The routes that differ from the recorded address, by that address. */
  public Map<NodeAddress, NodeAddress> routes() {
    return Collections.unmodifiableMap(routes);
  }

  /** The configured nodes with the group's addresses. A label overrides the answer for a name. */
  public CoreInput.Seeds seeds() {
    return seeds;
  }

  /** The same without the private routes of unidentified nodes, which must not enter the record. */
  public CoreInput.Seeds sharedSeeds() {
    return shared;
  }

  /** Why the process at this route is not a node of the group; empty if it may be one. */
  public String whyRejected(NodeAddress route) {
    return rejections.getOrDefault(route, "");
  }

  /** The node ID that the process keeps; empty if it has none, or only a copy of another's. */
  public String label(String runId) {
    return labels.getOrDefault(runId, "");
  }

  /** Gives the reports the group's addresses, and omits those of rejected processes. */
  public List<NodeReport> translate(Collection<NodeReport> reports) {
    Map<NodeAddress, NodeReport> translated = new TreeMap<>();
    for (NodeReport node : reports) {
      NodeAddress route = node.address();
      boolean member = record != null && record.members().all().contains(route);
      Stream.of(addressOf(route), member ? route : addressOf(route))
          .filter(address -> hasRoute(address, route) && !rejections.containsKey(route))
          .forEach(address -> translated.put(address, node.at(address)));
    }
    return List.copyOf(translated.values());
  }
}
