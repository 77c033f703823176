package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.connection.TlsLayer;
import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.election.identity.Lookup;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Applies a client's {@link NodeMap} to the nodes that a command has found. */
@NullMarked
final class RecordedNodes {
  static final RecordedNodes NONE = new RecordedNodes();

  private final Map<NodeAddress, NodeReport> reports = new TreeMap<>();
  private final Map<NodeAddress, NodeAddress> resolved = new HashMap<>();
  private final Map<NodeAddress, NodeAddress> bound = new TreeMap<>();

  /** Where the output shows each recorded node, by its recorded address. */
  private final Map<NodeAddress, NodeAddress> shown = new TreeMap<>();

  private final Map<NodeAddress, NodeAddress> aliases = new HashMap<>();
  private final Map<NodeAddress, String> rejections = new HashMap<>();
  private final Map<NodeAddress, NodeFacts> displaced = new TreeMap<>();
  private final HostLookup dns;
  private final NodeMap map;
  private final NodeOrigins origins;

  private RecordedNodes() {
    dns = new HostLookup();
    map = new NodeMap(new Lookup(new CoreInput.Seeds("", List.of(), Map.of()), Map.of()));
    origins = NodeOrigins.UNKNOWN;
  }

  /**
   * @param forced the node that {@code settle} was given, which overrides the labels
   * @param read returns the reports of these nodes and of all that were discovered, if they answer
   */
  RecordedNodes(
      ElectionRecord record,
      DeploymentAccess target,
      @Nullable NodeAddress forced,
      HostLookup dns,
      Function<Set<NodeAddress>, List<NodeReport>> read) {
    this.dns = dns.add(record.nodes());
    bound.putAll(record.group().nodes().names());
    List<NodeAddress> given = (forced == null ? target : target.with(forced)).nodes();
    if (!TlsLayer.isAskedFor(target.nodeLogin())) {
      Stream.concat(given.stream(), bound.keySet().stream())
          .filter(name -> !IpText.isIp(name.host()))
          .forEach(name -> dns.address(name).ifPresent(ip -> resolved.put(name, ip)));
    }
    Set<NodeAddress> recorded = withoutVacated(record);
    Set<NodeAddress> candidates = new HashSet<>(recorded);
    candidates.addAll(resolved.values());
    read.apply(candidates).forEach(node -> reports.put(node.address(), node));

    NodeMap unforced = map(record, lookup(record, target.nodes()), null);
    reports.keySet().forEach(node -> rejections.put(node, unforced.whyRejected(resolve(node))));
    Lookup lookup = lookup(record, given);
    NodeAddress chosen = forced == null ? null : resolve(forced);
    map = map(record, lookup, chosen);

    recorded.forEach(address -> shown.put(address, locate(address)));
    aliases.putAll(shown);
    addOwnAddresses(lookup.seeds().seeds());
    aliases.keySet().removeIf(address -> shown.containsValue(address) || address.equals(chosen));
    origins = findOrigins(record);
  }

  private NodeOrigins findOrigins(ElectionRecord record) {
    // A saved record can predate the reply to CONFIG REWRITE, so a restored label counts too.
    boolean labelsAreSaved =
        record.labels().stream().anyMatch(LabelledNode::saved)
            || reports.values().stream()
                .anyMatch(
                    node ->
                        holds(node, record)
                            && !node.isValid()
                            && !node.register().label().isEmpty());
    return new NodeOrigins(
        Optional.ofNullable(reports.get(current(record.master())))
            .filter(node -> isLastMaster(node, record))
            .map(NodeReport::address),
        addressesOf(node -> record.addressOf(node.runId()).isPresent()),
        addressesOf(node -> labelsAreSaved && !belongs(node, record)));
  }

  private Set<NodeAddress> addressesOf(Predicate<NodeReport> condition) {
    return reports.values().stream()
        .filter(condition)
        .map(NodeReport::address)
        .collect(Collectors.toSet());
  }

  /** An address proves nothing, because any server may have received it. */
  private boolean isLastMaster(NodeReport node, ElectionRecord record) {
    NodeAddress master = record.master();
    return node.runId().equals(record.masterRunId())
        || record
            .labelled(map.label(node.runId()))
            .filter(
                entry ->
                    entry.names().isEmpty()
                        ? entry.address().equals(master)
                        : entry.names().stream().map(bound::get).anyMatch(master::equals))
            .isPresent();
  }

  private static boolean belongs(NodeReport node, ElectionRecord record) {
    String replicationId = record.group().nodes().record().replicationId();
    InfoReport.Data data = node.info().data();
    return holds(node, record)
        || record.addressOf(node.runId()).isPresent()
        || !replicationId.isEmpty()
            && (replicationId.equals(data.history()) || replicationId.equals(data.former()));
  }

  NodeOrigins origins() {
    return origins;
  }

  /** After a move, a record keeps the former address while writes may depend on it. */
  private Set<NodeAddress> withoutVacated(ElectionRecord record) {
    Set<NodeAddress> nodes = record.nodes();
    if (!bound.isEmpty()) {
      nodes.removeAll(record.group().nodes().former());
      nodes.addAll(bound.values());
      nodes.add(record.master());
    }
    return nodes;
  }

  private NodeMap map(ElectionRecord record, Lookup lookup, @Nullable NodeAddress forced) {
    return new NodeMap(lookup, record, reports.values(), forced, new NodeMap(lookup));
  }

  /**
   * An operator may give only one node, so the clients' names and the other holders of the record
   * count as configured too. This host may resolve the names differently, so they are used only for
   * nodes that have not been found with a valid register.
   */
  private Lookup lookup(ElectionRecord record, List<NodeAddress> given) {
    Set<NodeAddress> configured = new LinkedHashSet<>(given);
    List<NodeAddress> running =
        reports.values().stream()
            .filter(node -> node.isValid() && holds(node, record))
            .map(node -> record.addressOf(node.runId()).orElse(node.address()))
            .toList();
    bound.keySet().stream()
        .filter(name -> reports.containsKey(resolve(name)) && !running.contains(bound.get(name)))
        .forEach(configured::add);
    Set<String> reached = new HashSet<>();
    reportsAt(configured).forEach(node -> reached.add(node.runId()));
    reports.values().stream()
        .filter(node -> holds(node, record))
        .sorted(
            Comparator.comparing((NodeReport node) -> !record.nodes().contains(node.address()))
                .thenComparing(node -> !IpText.isIp(node.address().host())))
        .filter(node -> reached.add(node.runId()))
        .forEach(node -> configured.add(node.address()));
    Map<NodeAddress, NodeAddress> names = new HashMap<>(resolved);
    names.keySet().retainAll(configured);
    Map<String, String> hosts = new HashMap<>();
    configured.stream()
        .filter(name -> !IpText.isIp(name.host()))
        .forEach(
            name ->
                Optional.ofNullable(resolved.get(name))
                    .or(() -> dns.address(name))
                    .ifPresent(ip -> hosts.put(name.host(), ip.host())));
    List<NodeAddress> routes = configured.stream().map(this::resolve).distinct().toList();
    return new Lookup(new CoreInput.Seeds(record.group().name(), routes, names), hosts);
  }

  private static boolean holds(NodeReport node, ElectionRecord record) {
    ElectionRecord stored = node.register().record();
    return stored != null && stored.groupId().equals(record.groupId());
  }

  private Stream<NodeReport> reportsAt(Collection<NodeAddress> nodes) {
    return nodes.stream().flatMap(node -> Stream.ofNullable(reports.get(resolve(node))));
  }

  /** A missing node whose address another node has taken is shown under its name, if it has one. */
  private NodeAddress locate(NodeAddress address) {
    Map<NodeAddress, NodeAddress> located = map.seeds().names();
    List<NodeAddress> names =
        bound.keySet().stream().filter(name -> address.equals(bound.get(name))).toList();
    Optional<NodeAddress> now =
        names.stream().filter(located::containsKey).map(located::get).findFirst();
    Optional<NodeAddress> route = map.route(now.orElse(address));
    boolean taken =
        now.isEmpty()
            && !names.isEmpty()
            && bound.keySet().stream().map(located::get).anyMatch(address::equals);
    if (!taken && route.isPresent()) {
      return route.get();
    }
    NodeAddress name = names.isEmpty() ? NodeFacts.NOBODY : names.get(0);
    displaced.put(
        name, NodeFacts.silent(name, "another node now answers at its address " + address, false));
    return name;
  }

  /** The servers name each other by their own addresses. Behind NAT, these may be equal. */
  private void addOwnAddresses(List<NodeAddress> routes) {
    for (NodeReport node : reportsAt(routes).toList()) {
      NodeAddress own = node.local();
      if (own != null
          && !routes.contains(own)
          && reportsAt(routes).filter(other -> own.equals(other.local())).count() == 1) {
        aliases.put(own, node.address());
      }
    }
  }

  /** The route for a given node: its IP address, or with TLS its name. */
  NodeAddress resolve(NodeAddress node) {
    return resolved.getOrDefault(node, node);
  }

  NodeMap map() {
    return map;
  }

  /** The reports of all addresses that were tried. */
  Collection<NodeReport> reports() {
    return reports.values();
  }

  NodeAddress current(NodeAddress recorded) {
    return shown.getOrDefault(recorded, recorded);
  }

  List<NodeAddress> current(Collection<NodeAddress> recorded) {
    return recorded.stream().map(this::current).distinct().sorted().toList();
  }

  List<NodeAddress> addresses() {
    return current(shown.keySet());
  }

  /** The current address of each node that has a host name. */
  Map<NodeAddress, NodeAddress> names() {
    Map<NodeAddress, NodeAddress> names = new TreeMap<>(bound);
    names.replaceAll((name, address) -> current(address));
    return names;
  }

  /** The node for each recorded or server-side address that is not this host's route to a node. */
  Map<NodeAddress, NodeAddress> aliases() {
    return aliases;
  }

  /** The recorded nodes to which this host has no route, because theirs leads to another node. */
  Collection<NodeFacts> displaced() {
    return displaced.values();
  }

  /** The addresses that stand for a node in the output, among these and the recorded ones. */
  Set<NodeAddress> select(Set<NodeAddress> discovered) {
    Set<NodeAddress> nodes = new LinkedHashSet<>(discovered);
    discovered.forEach(node -> nodes.add(resolve(node)));
    nodes.removeIf(node -> aliases.containsKey(resolve(node)));
    nodes.addAll(addresses());
    nodes.removeAll(displaced.keySet());
    return nodes;
  }

  /** Why a client would reject the process at this address, unless it is forced; empty if not. */
  String whyRejected(NodeAddress node) {
    return rejections.getOrDefault(node, "");
  }

  boolean isStranger(NodeAddress node) {
    return !map.whyRejected(node).isEmpty()
        && reportsAt(List.of(node)).allMatch(report -> report.register().label().isEmpty());
  }

  /** Whether one of the clients' names leads to this node, which is not where it was recorded. */
  boolean hasMoved(NodeAddress node) {
    return !bound.containsValue(resolve(node))
        && bound.keySet().stream().map(resolved::get).anyMatch(resolve(node)::equals);
  }

  boolean usesNames() {
    return !bound.isEmpty() || shown.keySet().stream().anyMatch(node -> !IpText.isIp(node.host()));
  }
}
