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
  private final Map<NodeAddress, String> found = new ConcurrentHashMap<>();
  private final Set<String> unresolved = ConcurrentHashMap.newKeySet();

  /** The last answer for each name. */
  private final Map<NodeAddress, Answer> answers = new ConcurrentHashMap<>();

  /** The address with which the seeds of each host begin. */
  private final Map<String, String> first = new ConcurrentHashMap<>();

  /** The address that each seed keeps, because it has answered or has been the only one. */
  private final Map<NodeAddress, String> settled = new ConcurrentHashMap<>();

  /** For each seed, the addresses that were once used for it, and whether it has them now. */
  private final Map<NodeAddress, Map<String, Boolean>> used = new ConcurrentHashMap<>();

  private final AtomicReference<List<NodeAddress>> given = new AtomicReference<>();

  private volatile AddressChoice record; // null while the monitor has none

  /**
   * @param network the further candidates for this host's own name
   */
  private record Answer(List<InetAddress> network, List<InetAddress> resolved) {
    List<InetAddress> all() {
      return Stream.concat(resolved.stream(), network.stream()).distinct().toList();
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
    this(group.nodes(), TlsLayer.isAskedFor(group.clientConfig()), own);
  }

  SeedNames(List<NodeAddress> seeds, boolean tls, OwnName own) {
    this.tls = tls;
    given.set(seeds);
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
    return used.getOrDefault(seed, Map.of()).entrySet().stream()
        .filter(address -> address.getValue() && !tls)
        .map(address -> new NodeAddress(address.getKey(), seed.port()));
  }

  /** What one of these seeds calls the node that servers know by this address. */
  NodeAddress among(List<NodeAddress> seeds, NodeAddress told) {
    return seeds.contains(told)
        ? told
        : seeds.stream()
            .filter(seed -> found.containsKey(seed))
            .filter(seed -> told.equals(new NodeAddress(found.get(seed), seed.port())))
            .findFirst()
            .orElse(told);
  }

  /** The address behind each name, as it was found last. */
  Map<String, String> found() {
    // A removed name would otherwise count as configured when another node receives its address.
    Map<String, String> listed = new HashMap<>();
    given.get().stream()
        .filter(found::containsKey)
        .sorted(Comparator.comparing(seed -> !settled.containsKey(seed)))
        .forEach(seed -> listed.putIfAbsent(seed.host(), found.get(seed)));
    return Map.copyOf(listed);
  }

  /** The address of each host name that resolved in the last lookup; with TLS nodes have none. */
  Map<NodeAddress, NodeAddress> resolved() {
    Map<NodeAddress, NodeAddress> addresses = new HashMap<>();
    for (NodeAddress seed : given.get()) {
      String ip = found.get(seed);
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
      found.computeIfAbsent(seed, any -> first.get(host));
      log.debug("{} cannot be resolved, it is {} as before", host, found.get(seed));
    } else {
      choose(seed, new Answer(own.networkAddresses(host, now, given.get()), now));
      unresolved.remove(host);
    }
    return Optional.ofNullable(found.get(seed));
  }

  /** Each port of a host decides for itself, because its servers can listen on other addresses. */
  private void choose(NodeAddress seed, Answer answer) {
    Answer last = answers.getOrDefault(seed, answer);
    Answer next = last.outlasts(answer) ? last : answer;
    answers.put(seed, next);
    List<String> now = next.all().stream().map(InetAddress::getHostAddress).toList();
    String usual =
        first.compute(seed.host(), (any, ip) -> ip != null && now.contains(ip) ? ip : now.get(0));
    if (!now.contains(found.getOrDefault(seed, ""))) {
      Optional<String> recorded = record().flatMap(r -> r.addressOf(seed)).map(NodeAddress::host);
      found.put(seed, recorded.filter(now::contains).orElse(usual));
      settled.remove(seed);
    }
    if (now.size() == 1) {
      settled.put(seed, usual);
    } else if (last.network().isEmpty() && !next.network().isEmpty()) {
      settled.remove(seed);
    }
    Map<String, Boolean> addresses = used.computeIfAbsent(seed, h -> new ConcurrentHashMap<>());
    String answered = settled.computeIfPresent(seed, (any, ip) -> now.contains(ip) ? ip : null);
    if (answered != null) {
      addresses.remove(found.put(seed, answered));
    }
    addresses.put(found.get(seed), true);
    addresses.replaceAll((ip, resolves) -> now.contains(ip));
  }

  /** The names with several addresses, of which none has answered yet. */
  List<NodeAddress> unanswered() {
    return given.get().stream()
        .filter(seed -> answers.containsKey(seed) && !settled.containsKey(seed))
        .toList();
  }

  /** The addresses of a seed: the one in use first, and only that once it has answered. */
  List<InetAddress> candidates(NodeAddress seed) {
    Answer answer = answers.get(seed);
    String inUse = settled.getOrDefault(seed, found.get(seed));
    return answer == null
        ? own.resolver().apply(seed.host())
        : answer.all().stream()
            .sorted(Comparator.comparing(ip -> !ip.getHostAddress().equals(inUse)))
            .limit(settled.containsKey(seed) ? 1 : Long.MAX_VALUE)
            .toList();
  }

  /** The network addresses among the candidates, if the seed has this host's own name. */
  List<InetAddress> network(NodeAddress seed) {
    return answers.containsKey(seed) ? answers.get(seed).network() : List.of();
  }

  /** Whether another seed uses this address. */
  boolean isTaken(NodeAddress seed, NodeAddress address) {
    return given.get().stream()
        .filter(other -> !other.equals(seed))
        .map(other -> new NodeAddress(found.getOrDefault(other, other.host()), other.port()))
        .anyMatch(address::equals);
  }

  /** The name keeps this address from the next lookup on, as long as it resolves to it. */
  void answered(NodeAddress seed, InetAddress ip) {
    settled.putIfAbsent(seed, ip.getHostAddress());
  }

  /** The names to which the next lookup gives another address, with that address. */
  Map<NodeAddress, NodeAddress> moves() {
    Map<NodeAddress, NodeAddress> moves = new HashMap<>();
    for (NodeAddress seed : given.get()) {
      String ip = settled.get(seed);
      if (ip != null && !ip.equals(found.get(seed)) && !unresolved.contains(seed.host())) {
        moves.put(seed, new NodeAddress(ip, seed.port()));
      }
    }
    return moves;
  }

  void use(AddressChoice latest) {
    record = latest;
  }

  Optional<AddressChoice> record() {
    return Optional.ofNullable(record);
  }
}
