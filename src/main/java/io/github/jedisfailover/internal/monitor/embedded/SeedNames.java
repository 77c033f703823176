package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.connection.TlsLayer;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Where the seeds are: by IP address, as INFO names the nodes. With TLS a seed keeps its name,
 * since the certificate is checked against it.
 */
final class SeedNames {
  private static final Log log = Log.of(SeedNames.class);

  /** All addresses of a host; a seam for tests. */
  interface Lookup {
    List<String> addresses(String host) throws UnknownHostException;
  }

  private final boolean tls;
  private final Lookup lookup;
  private final Map<String, String> found = new ConcurrentHashMap<>();
  private final Set<String> unresolved = ConcurrentHashMap.newKeySet();

  /** For each name, the addresses that were once used for it, and whether it has them now. */
  private final Map<String, Map<String, Boolean>> used = new ConcurrentHashMap<>();

  private final AtomicReference<List<NodeAddress>> given = new AtomicReference<>();

  SeedNames(FailoverConfig group) {
    this(group, SeedNames::addresses);
    DnsCacheWarning.check(given.get());
  }

  SeedNames(FailoverConfig group, Lookup lookup) {
    tls = TlsLayer.isAskedFor(group.clientConfig());
    given.set(group.nodes());
    this.lookup = lookup;
  }

  private static List<String> addresses(String host) throws UnknownHostException {
    return Arrays.stream(InetAddress.getAllByName(host)).map(InetAddress::getHostAddress).toList();
  }

  List<NodeAddress> configured() {
    return given.get();
  }

  /** Counts from the next look-up on. */
  void replace(List<NodeAddress> seeds) {
    given.set(List.copyOf(seeds));
    DnsCacheWarning.check(given.get());
  }

  void add(NodeAddress seed) {
    given.updateAndGet(all -> Stream.concat(all.stream(), Stream.of(seed)).distinct().toList());
  }

  /** Looked up each time: a node that moved has another address under the same name. */
  List<NodeAddress> lookUp() {
    List<NodeAddress> seeds = given.get().stream().map(this::address).toList();
    return Stream.concat(seeds.stream(), given.get().stream().flatMap(this::returned))
        .distinct()
        .toList();
  }

  /** A name for several servers omits one while it is down, and has its address again later. */
  private Stream<NodeAddress> returned(NodeAddress seed) {
    return used.getOrDefault(seed.host(), Map.of()).entrySet().stream()
        .filter(address -> address.getValue() && !tls)
        .map(address -> new NodeAddress(address.getKey(), seed.port()));
  }

  /** What one of these seeds calls the node that servers know by this address. */
  NodeAddress among(List<NodeAddress> seeds, NodeAddress told) {
    return seeds.contains(told)
        ? told
        : seeds.stream()
            .filter(seed -> found.containsKey(seed.host()))
            .filter(seed -> told.equals(new NodeAddress(found.get(seed.host()), seed.port())))
            .findFirst()
            .orElse(told);
  }

  /** The address behind each name, as it was found last. */
  Map<String, String> found() {
    // A removed name would otherwise count as configured when another node receives its address.
    Map<String, String> listed = new HashMap<>(found);
    listed.keySet().retainAll(given.get().stream().map(NodeAddress::host).toList());
    return Map.copyOf(listed);
  }

  /** The address of each host name that resolved in the last lookup; with TLS nodes have none. */
  Map<NodeAddress, NodeAddress> resolved() {
    Map<NodeAddress, NodeAddress> addresses = new HashMap<>();
    for (NodeAddress seed : given.get()) {
      String ip = found.get(seed.host());
      if (!tls && ip != null && !unresolved.contains(seed.host())) {
        addresses.put(seed, new NodeAddress(ip, seed.port()));
      }
    }
    return addresses;
  }

  private NodeAddress address(NodeAddress seed) {
    Optional<String> ip = ip(seed.host());
    return tls || ip.isEmpty() ? seed : new NodeAddress(ip.get(), seed.port());
  }

  /** Of several addresses the same one as before; a name without any for now is still there. */
  private Optional<String> ip(String host) {
    if (IpText.isIp(host)) {
      return Optional.of(host);
    }
    String before = found.get(host);
    try {
      List<String> now = lookup.addresses(host);
      unresolved.remove(host);
      if (before == null || !now.contains(before)) {
        found.put(host, now.get(0));
      }
      Map<String, Boolean> addresses = used.computeIfAbsent(host, h -> new ConcurrentHashMap<>());
      addresses.put(found.get(host), true);
      addresses.replaceAll((ip, resolves) -> now.contains(ip));
    } catch (UnknownHostException e) {
      unresolved.add(host);
      log.debug("{} cannot be resolved, it is {} as before: {}", host, before, e.getMessage());
    }
    return Optional.ofNullable(found.get(host));
  }
}
