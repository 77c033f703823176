package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * One JVM's DNS cache, and what {@code SeedNames} derives from it. A name that does not resolve
 * keeps its last address among the seeds. A name that has never resolved is a seed itself.
 */
public final class SimResolver {
  /** The period of {@code SeedWatch}. */
  public static final int PERIOD_MILLIS = 1_000;

  /** After this time, {@link #any} resolver has reported a change. */
  public static final int STALE_MILLIS = 11_000;

  private final SimDns dns;
  private final long cacheMillis;
  private final LongSupplier age;
  private final Map<NodeAddress, Answer> cache = new HashMap<>();
  private final Map<String, String> found = new TreeMap<>();

  private List<NodeAddress> listed = List.of();

  private record Answer(NodeAddress address, long until) {}

  /**
   * @param age how old each answer of the DNS server is. Servers have caches of their own, so an
   *     answer can be older than the previous one
   */
  public SimResolver(SimDns dns, long cacheMillis, LongSupplier age) {
    this.dns = dns;
    this.cacheMillis = cacheMillis;
    this.age = age;
  }

  /** Returns a resolver whose answers are between 0 and 10 s old. */
  public static SimResolver any(SimDns dns, Random dice) {
    int oldest = dice.nextInt(4) == 0 ? 2_000 : 0;
    int cacheMillis = List.of(0, 0, 1_500, 3_000, 8_000).get(dice.nextInt(5));
    return new SimResolver(dns, cacheMillis, () -> dice.nextInt(oldest + 1));
  }

  /** Returns {@code null} for a negative answer, which the JVM caches for a third of the time. */
  public NodeAddress resolve(NodeAddress name, long now) {
    Answer answer = cache.get(name);
    if (answer == null || now >= answer.until()) {
      NodeAddress address = dns.resolve(name, now - age.getAsLong());
      answer = new Answer(address, now + (address == null ? cacheMillis / 3 : cacheMillis));
      cache.put(name, answer);
    }
    return answer.address();
  }

  /** Caches this answer until the given time. */
  public void pin(NodeAddress name, NodeAddress address, long until) {
    cache.put(name, new Answer(address, until));
  }

  public CoreInput.Seeds lookUp(String group, List<NodeAddress> given, long now) {
    listed = given;
    Map<NodeAddress, NodeAddress> names = new HashMap<>();
    for (NodeAddress seed : given) {
      NodeAddress address = dns.isName(seed) ? resolve(seed, now) : null;
      if (address != null) {
        names.put(seed, address);
        found.put(seed.host(), address.host());
      }
    }
    return new CoreInput.Seeds(
        group, given.stream().map(this::lastAddress).distinct().toList(), names);
  }

  NodeAddress lastAddress(NodeAddress seed) {
    return new NodeAddress(found.getOrDefault(seed.host(), seed.host()), seed.port());
  }

  /** The last IP address of each listed host name. */
  public Map<String, String> found() {
    Map<String, String> hosts = new TreeMap<>(found);
    hosts.keySet().retainAll(listed.stream().map(NodeAddress::host).toList());
    return hosts;
  }
}
