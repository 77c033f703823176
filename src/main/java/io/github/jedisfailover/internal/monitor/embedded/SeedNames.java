package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.connection.OwnName;
import io.github.jedisfailover.internal.base.connection.TlsLayer;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.election.identity.AddressChoice;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  private final boolean tls;
  private final OwnName own;
  private final Map<String, String> found = new ConcurrentHashMap<>();
  private final Set<String> unresolved = ConcurrentHashMap.newKeySet();

  /** The last answer for each name. */
  private final Map<String, Answer> answers = new ConcurrentHashMap<>();

  /** The address that each name keeps, because it has answered or has been the only one. */
  private final Map<String, String> settled = new ConcurrentHashMap<>();

  /** For each name, the addresses that were once used for it, and whether it has them now. */
  private final Map<String, Map<String, Boolean>> used = new ConcurrentHashMap<>();

  private final AtomicReference<List<NodeAddress>> given = new AtomicReference<>();

  private volatile AddressChoice record; // null while the monitor has none

  /**
   * @param network the addresses that correct the lookup of this host's own name
   */
  private record Answer(List<InetAddress> network, List<InetAddress> resolved) {
    List<InetAddress> all() {
      return Stream.concat(network.stream(), resolved.stream()).distinct().toList();
    }

    /** A correction depends on another node's name, and must not change because that has failed. */
    boolean outlasts(Answer next) {
      return !network.isEmpty()
          && resolved.equals(next.resolved)
          && (next.network.isEmpty() || HostNames.SYSTEM.own().containsAll(network));
    }
  }

  SeedNames(FailoverConfig group) {
    this(group, OwnName.SYSTEM);
    DnsCacheWarning.check(given.get());
  }

  SeedNames(FailoverConfig group, OwnName own) {
    tls = TlsLayer.isAskedFor(group.clientConfig());
    given.set(group.nodes());
    this.own = own;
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
    Optional<String> ip = ip(seed);
    return tls || ip.isEmpty() ? seed : new NodeAddress(ip.get(), seed.port());
  }

  /** Of several addresses the same one as before; a name without any for now is still there. */
  private Optional<String> ip(NodeAddress seed) {
    String host = seed.host();
    if (IpText.isIp(host)) {
      return Optional.of(host);
    }
    List<InetAddress> now = own.resolver().apply(host);
    if (now.isEmpty()) {
      unresolved.add(host);
      log.debug("{} cannot be resolved, it is {} as before", host, found.get(host));
    } else {
      choose(seed, new Answer(own.networkAddresses(host, now, given.get()), now));
      unresolved.remove(host);
    }
    return Optional.ofNullable(found.get(host));
  }

  private void choose(NodeAddress seed, Answer answer) {
    String host = seed.host();
    Answer last = answers.getOrDefault(host, answer);
    Answer next = last.outlasts(answer) ? last : answer;
    answers.put(host, next);
    List<String> now = next.all().stream().map(InetAddress::getHostAddress).toList();
    boolean corrected = !next.network().isEmpty();
    if (!now.contains(found.getOrDefault(host, "")) || corrected && last.network().isEmpty()) {
      Optional<String> recorded = record().flatMap(r -> r.addressOf(seed)).map(NodeAddress::host);
      found.put(host, recorded.filter(ip -> !corrected && now.contains(ip)).orElse(now.get(0)));
      settled.remove(host);
      used.computeIfPresent(host, (any, before) -> corrected ? null : before);
    }
    if (now.size() == 1) {
      settled.put(host, now.get(0));
    }
    Map<String, Boolean> addresses = used.computeIfAbsent(host, h -> new ConcurrentHashMap<>());
    String answered = settled.computeIfPresent(host, (any, ip) -> now.contains(ip) ? ip : null);
    if (answered != null) {
      addresses.remove(found.put(host, answered));
    }
    addresses.put(found.get(host), true);
    addresses.replaceAll((ip, resolves) -> now.contains(ip));
  }

  /** The names with several addresses, of which none has answered yet. */
  List<NodeAddress> unanswered() {
    return given.get().stream()
        .filter(seed -> found.containsKey(seed.host()) && !settled.containsKey(seed.host()))
        .toList();
  }

  /** The addresses of a seed, with the one in use first. */
  List<InetAddress> candidates(NodeAddress seed) {
    Answer answer = answers.get(seed.host());
    String inUse = found.get(seed.host());
    return answer == null
        ? own.resolver().apply(seed.host())
        : answer.all().stream()
            .sorted(Comparator.comparing(ip -> !ip.getHostAddress().equals(inUse)))
            .toList();
  }

  /** Whether this is the loopback address of this host's own name, which needs no evidence. */
  boolean isFallback(NodeAddress seed, InetAddress ip) {
    return ip.isLoopbackAddress() && !answers.get(seed.host()).network().isEmpty();
  }

  /** Whether another seed uses this address. */
  boolean isTaken(NodeAddress seed, NodeAddress address) {
    return given.get().stream()
        .filter(other -> !other.equals(seed) && other.port() == address.port())
        .map(other -> new NodeAddress(found.getOrDefault(other.host(), other.host()), other.port()))
        .anyMatch(address::equals);
  }

  /** The name keeps this address from the next lookup on, as long as it resolves to it. */
  void answered(NodeAddress seed, InetAddress ip) {
    settled.putIfAbsent(seed.host(), ip.getHostAddress());
  }

  /** Whether the next lookup gives a name the address that has answered. */
  boolean hasNewAddress() {
    return given.get().stream()
        .map(NodeAddress::host)
        .anyMatch(
            host ->
                !unresolved.contains(host)
                    && !Objects.equals(
                        found.get(host), settled.getOrDefault(host, found.get(host))));
  }

  void use(AddressChoice latest) {
    record = latest;
  }

  Optional<AddressChoice> record() {
    return Optional.ofNullable(record);
  }
}
