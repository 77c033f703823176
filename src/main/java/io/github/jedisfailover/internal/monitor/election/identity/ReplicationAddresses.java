package io.github.jedisfailover.internal.monitor.election.identity;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Learns at which addresses the servers reach each other, and translates between these and the
 * recorded addresses. It learns while replication works, because a failover has no links to read.
 */
@NullMarked
public final class ReplicationAddresses {
  /** What is known of the last process at each recorded address. Aliases share one entry. */
  private final Map<NodeAddress, Server> servers = new TreeMap<>();

  private final Supplier<Lookup> lookup;
  private final Supplier<NodeMap> map;

  /** Whether the last link has used the master's own address instead of the recorded one. */
  private boolean serversDiffer;

  /** Whether it has used the recorded address, and that is none of the master's own. */
  private boolean behindNat;

  /** Whether it has used a recorded loopback address, so that the servers share this machine. */
  private boolean oneMachine;

  /** Whether it has led to another address than this client's connection, as through a proxy. */
  private boolean indirect;

  private long connections;

  private static final class Server {
    final String runId;
    final NodeAddress route;

    /** The server's end of this client's connection. */
    final @Nullable NodeAddress local;

    /** Where a replica has reached it. */
    @Nullable NodeAddress proven;

    /** From {@code replica-announce-ip} and {@code replica-announce-port}. */
    @Nullable NodeAddress announced;

    /** Its end of the link to its master, with the port at which it listens. */
    @Nullable NodeAddress linked;

    /** Orders the servers by the leader's last connection to them. */
    long connection;

    Server(NodeReport node, NodeAddress route) {
      this.route = route;
      runId = node.runId();
      local = node.local();
    }

    Stream<NodeAddress> reported() {
      return Stream.of(proven, announced, linked).flatMap(Stream::ofNullable);
    }

    Stream<NodeAddress> all() {
      return Stream.concat(reported(), Stream.of(local, route).flatMap(Stream::ofNullable));
    }

    int port() {
      return (local == null ? route : local).port();
    }
  }

  public ReplicationAddresses(Supplier<Lookup> lookup, Supplier<NodeMap> map) {
    this.lookup = lookup;
    this.map = map;
  }

  /** Called when the leader has connected to a node. A restarted one may have another's address. */
  public void connected(NodeReport node, NodeAddress route) {
    Server found =
        servers.values().stream()
            .filter(server -> server.runId.equals(node.runId()))
            .findFirst()
            .orElseGet(() -> new Server(node, route));
    found.connection = ++connections;
    servers.put(node.address(), found);
  }

  public void retain(Set<NodeAddress> nodes) {
    servers.keySet().retainAll(nodes);
  }

  /**
   * @param host empty if it is not set
   * @param port 0 if it is not set
   */
  public void announces(NodeAddress node, String host, int port) {
    Server server = servers.get(node);
    if (server != null && (!host.isEmpty() || port > 0)) {
      String own = Objects.requireNonNullElse(server.local, server.route).host();
      server.announced =
          new NodeAddress(host.isEmpty() ? own : host, port > 0 ? port : server.port());
    }
  }

  /**
   * Takes the two ends of a working replication link.
   *
   * @param master {@code null} unless the replica has the replication ID of the running master
   */
  public void linked(
      NodeAddress replica, NodeAddress local, NodeAddress peer, @Nullable NodeAddress master) {
    Server server = servers.get(replica);
    if (server != null) {
      server.linked = new NodeAddress(local.host(), server.port());
    }
    Server source = master == null ? null : servers.get(master);
    if (master != null && source != null) {
      NodeAddress known = recorded(replica, peer);
      boolean chained =
          servers.keySet().stream()
              .filter(a -> !source.equals(servers.get(a)))
              .anyMatch(a -> a.equals(known) || lookup.get().resolve(a).equals(known));
      if (!chained) {
        source.proven = peer;
        boolean recorded = lookup.get().resolve(master).equals(peer);
        boolean own =
            Stream.of(source.local, source.linked, source.announced).anyMatch(peer::equals);
        // With NAT between the servers, their own addresses are of no use to each other.
        serversDiffer = !recorded && own;
        behindNat = recorded && !own;
        indirect = !peer.equals(source.local);
        oneMachine = recorded && lookup.get().isLoopback(peer);
      }
    }
  }

  /**
   * The addresses at which the replica may reach the master, the most likely one first. Redis
   * blocks while it resolves a name, and does not compare it with the certificate. A name therefore
   * comes first only if it may lead to a proxy, which can route by SNI.
   */
  public List<NodeAddress> candidates(NodeAddress master, NodeAddress replica) {
    Lookup names = lookup.get();
    Server source = servers.get(master);
    List<NodeAddress> all = new ArrayList<>();
    if (source != null) {
      source.all().forEach(a -> all.add(names.resolve(master).equals(a) ? master : a));
    }
    NodeAddress route = map.get().routes().get(master);
    boolean trusted = route == null || behindNat && source != null && !route.equals(source.local);
    boolean shared = trusted && (names.isLoopback(master) ? oneMachine : !serversDiffer);
    all.add(shared ? 0 : all.size(), master);
    // Debian resolves a host's own name to 127.0.1.1, which would lead a remote replica to itself.
    boolean remote = isRemote(servers.get(replica));
    return all.stream()
        .filter(address -> !leadsToItself(address, master, replica))
        .filter(
            address ->
                source == null || shared && address.equals(master) || !isForwarded(address, source))
        .sorted(Comparator.comparing(a -> names.isLoopback(a) && !(shared && a.equals(master))))
        .flatMap(
            a ->
                !indirect && isOwn(a, source) && !(remote && names.isLoopback(a))
                    ? Stream.of(names.resolve(a), a)
                    : Stream.of(a))
        .distinct()
        .toList();
  }

  private boolean isRemote(@Nullable Server server) {
    return server != null && server.local != null && !lookup.get().isLoopback(server.local);
  }

  /** Whether the address resolves to the server's end of this client's connection. */
  private boolean isOwn(NodeAddress address, @Nullable Server server) {
    return server != null && lookup.get().resolve(address).equals(server.local);
  }

  /**
   * Whether the peer of a link is the master's own address, and the recorded one resolves to it.
   */
  public boolean isDirect(NodeAddress master, NodeAddress peer) {
    return isOwn(master, servers.get(master)) && lookup.get().resolve(master).equals(peer);
  }

  /**
   * Whether a replica still points to the master with this name and replication ID. If the name has
   * vanished or moved, nothing else shows whose IP address the replica still reports.
   */
  public boolean usesFormerAddress(InfoReport replica, NodeAddress master, String replicationId) {
    NodeAddress upstream = replica.masterAddress();
    return upstream != null
        && replica.data().history().equals(replicationId)
        && !IpText.isIp(master.host())
        && IpText.isIp(upstream.host())
        && !upstream.equals(CoreAction.Detach.NOBODY)
        && Stream.concat(servers.keySet().stream(), lookup.get().seeds().seeds().stream())
            .map(lookup.get()::resolve)
            .noneMatch(upstream::equals);
  }

  /** A loopback address that the server does not have is a forwarded port on some client's host. */
  private boolean isForwarded(NodeAddress address, Server server) {
    NodeAddress resolved = lookup.get().resolve(address);
    return server.local != null
        && lookup.get().isLoopback(address)
        && !resolved.equals(server.local)
        && server.reported().noneMatch(resolved::equals);
  }

  /** Whether a replica has reached this process of the master at the address. */
  public boolean isProven(NodeAddress master, NodeAddress address) {
    Server server = servers.get(master);
    return server != null && lookup.get().resolve(address).equals(server.proven);
  }

  /** Servers on different hosts can have equal addresses behind NAT, which are then of no use. */
  private boolean leadsToItself(NodeAddress address, NodeAddress master, NodeAddress replica) {
    Server target = servers.get(replica);
    if (target == null) {
      return false;
    }
    NodeAddress resolved = lookup.get().resolve(address);
    boolean ownHost = address.port() == target.port() && isLocalhost(resolved);
    boolean sameMachine = oneMachine && address.equals(master);
    return resolved.equals(target.local)
        || !sameMachine && (resolved.equals(target.linked) || ownHost && !bindsLoopback(target));
  }

  private static boolean isLocalhost(NodeAddress address) {
    return List.of("127.0.0.1", "::1", "localhost").contains(address.host());
  }

  /** Servers that share one machine can listen on the same port of different loopback addresses. */
  private boolean bindsLoopback(Server server) {
    return server.local != null
        && lookup.get().isLoopback(server.local)
        && !isLocalhost(server.local);
  }

  /**
   * Whether the servers use this client's route for the node too. An announced name is resolved on
   * this host, so a loopback route does not show that.
   */
  public boolean mayReplace(NodeAddress node, NodeAddress route) {
    Server server = servers.get(node);
    Lookup names = lookup.get();
    return server != null
        && (names.isLoopback(node) || !names.isLoopback(route))
        && server.reported().map(names::resolve).anyMatch(names.resolve(route)::equals);
  }

  /** Replaces the addresses in a node's reply with the recorded ones. */
  public InfoReport translate(NodeAddress node, InfoReport info) {
    NodeAddress upstream = info.masterAddress();
    return info.withAddresses(
        upstream == null ? null : recorded(node, upstream),
        info.replicas().stream().map(replica -> recorded(node, replica)).toList());
  }

  /** A loopback address means the same to two servers only if they share a host. */
  private NodeAddress recorded(NodeAddress reporter, NodeAddress reported) {
    if (!lookup.get().isLoopback(reported) && !map.get().addressOf(reported).equals(reported)) {
      return map.get().addressOf(reported);
    }
    Server direct = servers.get(reported);
    if (direct != null && direct.route.equals(reported)) {
      return memberAddress(direct, reported);
    } else if (reported.equals(CoreAction.Detach.NOBODY)) {
      return reported;
    }
    Server from = servers.get(reporter);
    boolean remote = isRemote(from);
    List<Map.Entry<NodeAddress, Server>> matches =
        servers.entrySet().stream()
            .filter(
                e -> !e.getValue().equals(from) && e.getValue().all().anyMatch(reported::equals))
            .filter(e -> !remote || !lookup.get().isLoopback(reported))
            .toList();
    if (matches.stream().map(Map.Entry::getValue).distinct().count() == 1) {
      return memberAddress(matches.get(0).getValue(), matches.get(0).getKey());
    }
    // The name of a stopped node keeps its last address, which another node may have received.
    return matches.stream()
        .filter(e -> !IpText.isIp(e.getKey().host()) && isDirect(e.getKey(), reported))
        .max(Comparator.comparingLong(e -> e.getValue().connection))
        .map(e -> memberAddress(e.getValue(), e.getKey()))
        .orElse(reported);
  }

  /** Among the addresses of one process, that of the member comes first. */
  private NodeAddress memberAddress(Server server, NodeAddress address) {
    return Stream.concat(Stream.of(address), servers.keySet().stream())
        .filter(a -> server.equals(servers.get(a)) && map.get().isAddress(a))
        .findFirst()
        .orElse(address);
  }
}
