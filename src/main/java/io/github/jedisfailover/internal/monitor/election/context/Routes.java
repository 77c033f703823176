package io.github.jedisfailover.internal.monitor.election.context;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.IdleConnection;
import io.github.jedisfailover.internal.monitor.election.identity.Lookup;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Remembers which process answers at each route, and keeps the participant's {@link NodeMap}. */
@NullMarked
public final class Routes {
  private static final long PROBE_MILLIS = 250;

  /** Reads which process answers on a connection, with the commands that the client may use. */
  @FunctionalInterface
  public interface Probe {
    void identify(NodeChannel channel, Consumer<Optional<NodeReport>> result);
  }

  private final Context context;
  private final Probe probe;
  private final Map<NodeAddress, NodeReport> seen = new TreeMap<>();
  private final Map<NodeAddress, NodeChannel> probes = new TreeMap<>();
  private final Map<NodeAddress, Long> probedAt = new TreeMap<>();

  /** The run ID that the last probe of each route has found. */
  private final Map<NodeAddress, String> probed = new TreeMap<>();

  private Lookup lookup;
  private NodeMap map;
  private @Nullable ElectionRecord record;
  private @Nullable NodeAddress forced;
  private boolean outdated;

  Routes(Context context, String name, Probe probe) {
    this.context = context;
    this.probe = probe;
    lookup = new Lookup(new CoreInput.Seeds(name, List.of(), Map.of()), Map.of());
    map = new NodeMap(lookup);
  }

  public Lookup lookup() {
    return lookup;
  }

  public NodeMap map() {
    if (outdated) {
      outdated = false;
      map = map(record, seen.values());
    }
    return map;
  }

  /** The map for other evidence than the remembered one. */
  public NodeMap map(@Nullable ElectionRecord known, Collection<NodeReport> reports) {
    return known == null ? new NodeMap(lookup) : new NodeMap(lookup, known, reports, forced, map);
  }

  public void resolved(ElectionInput.Nodes nodes) {
    lookup = new Lookup(nodes.seeds(), nodes.hosts());
    outdated = true;
  }

  /** Sets the route of the node that an operator has chosen as the master. */
  public void force(@Nullable NodeAddress route) {
    outdated |= !Objects.equals(forced, route);
    forced = route;
  }

  public void use(ElectionRecord next) {
    ElectionRecord before = record;
    record = next;
    if (!next.equals(before)) {
      outdated = true;
      Set<NodeAddress> wanted = next.nodes();
      wanted.addAll(lookup.seeds().seeds());
      probedAt.keySet().retainAll(wanted);
      probed.keySet().retainAll(wanted);
      for (NodeReport node : List.copyOf(seen.values())) {
        boolean superseded =
            before != null
                && before.addressOf(node.runId()).isPresent()
                && next.addressOf(node.runId()).isEmpty();
        if (superseded || !wanted.contains(node.address())) {
          forget(node.address());
        }
      }
    }
  }

  /** Replaces all evidence with that of a survey. */
  public void surveyed(@Nullable ElectionRecord newest, Collection<NodeReport> reports) {
    record = newest;
    seen.clear();
    reports.forEach(this::saw);
    outdated = true;
  }

  /**
   * @param node with its route as the address
   */
  public void saw(NodeReport node) {
    NodeReport before = seen.get(node.address());
    // The first read on a connection does not show the server's own address yet.
    NodeAddress local =
        node.local() == null && before != null && before.runId().equals(node.runId())
            ? before.local()
            : node.local();
    seen.put(node.address(), new NodeReport(node.address(), node.info(), node.register(), local));
    outdated = true;
  }

  /** The process may have exited, unless another connection still leads to it. */
  public void forget(NodeAddress route) {
    NodeReport node = seen.get(route);
    if (node != null && !isConnected(route)) {
      outdated = true;
      seen.values().removeIf(n -> n.runId().equals(node.runId()) && !isConnected(n.address()));
    }
  }

  private boolean isConnected(NodeAddress route) {
    return context.channels().stream().anyMatch(c -> c.identifies(route));
  }

  /** A client with routes of its own must find out which node has returned at one of them. */
  public void identifySubscribed() {
    ElectionRecord known = record;
    for (NodeAddress route : lookup.seeds().seeds()) {
      if (known != null
          && !seen.containsKey(route)
          && context.subscription(route) == IdleConnection.OPEN
          && (!known.members().current().contains(route) || !map().routes().isEmpty())) {
        probe(route, PROBE_MILLIS);
      }
    }
  }

  /** Reads the process at this route, unless that was begun within the period. */
  public void probe(NodeAddress route, long periodMillis) {
    NodeChannel running = probes.get(route);
    if (running != null && running.isOpen()
        || context.now() - probedAt.getOrDefault(route, Context.NEVER) < periodMillis) {
      return;
    }
    NodeChannel channel = context.connect(route, route, loss -> probes.remove(route));
    probes.put(route, channel);
    probedAt.put(route, context.now());
    probed.remove(route);
    probe.identify(channel, report -> endProbe(channel, report));
  }

  private void endProbe(NodeChannel channel, Optional<NodeReport> report) {
    probes.remove(channel.route());
    channel.close();
    forget(channel.route());
    report.ifPresent(this::saw);
    report.ifPresent(node -> probed.put(channel.route(), node.runId()));
  }

  /** A probe says nothing about a process that was connected after the probe had begun. */
  public void discardProbe(NodeAddress route) {
    Optional.ofNullable(probes.remove(route)).ifPresent(NodeChannel::close);
    probedAt.remove(route);
    probed.remove(route);
  }

  /** Whether the record names the processes at most of the configured routes. */
  public boolean areMostlyIn(ElectionRecord other) {
    List<NodeAddress> seeds = lookup.seeds().seeds();
    long named =
        seeds.stream()
            .flatMap(route -> Stream.ofNullable(seen.get(route)))
            .map(NodeReport::runId)
            .distinct()
            .filter(runId -> other.addressOf(runId).isPresent())
            .count();
    return 2 * named > seeds.size();
  }

  /** Whether the last probe has ended. */
  public boolean isProbed(NodeAddress route) {
    probes.values().removeIf(channel -> !channel.isOpen());
    return probedAt.containsKey(route) && !probes.containsKey(route);
  }

  public boolean leadsTo(NodeAddress route, String runId) {
    NodeReport node = seen.get(route);
    return runId.equals(probed.get(route)) || node != null && node.runId().equals(runId);
  }
}
