package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.MeterDefinition;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.UnifiedJedis;

/**
 * A group with node election and the default settings, one client that writes, and others that only
 * read. The readers reach the nodes through {@link Relay}s. Clients of one JVM share the times of
 * their writes, so {@link #write} hides its write from the readers, as another JVM would.
 */
final class StrongStage implements AutoCloseable {
  static final String KEY = "counter";

  private static final Map<String, String> NO_FAILOVER =
      Map.of("downAfter", "10m", "hungAfter", "off", "unreachableAfter", "off");

  final ElectionStage election;
  final RedisNode master;
  final List<RedisNode> replicas;
  final RedisFailoverClient leader;
  final Callers callers = new Callers();

  private final Map<RedisNode, Relay> relays = new HashMap<>();
  private final List<RedisFailoverClient> readers = new ArrayList<>();
  private final Map<String, LongAdder> causes = new ConcurrentHashMap<>();
  private final Map<String, String> settings;

  /** Starts a group whose master is replaced only after a crash. */
  StrongStage(int replicaCount) {
    this(replicaCount, NO_FAILOVER);
  }

  StrongStage(int replicaCount, Map<String, String> settings) {
    this.settings = settings;
    election = new ElectionStage(Access.password("secret"), servers -> servers.group(replicaCount));
    master = election.group().master();
    replicas = election.group().replicas();
    election.group().nodes().forEach(node -> relays.put(node, new Relay(node)));
    leader = election.client(settings);
    election.awaitHealthy(leader);
    write();
  }

  Relay relay(RedisNode node) {
    return relays.get(node);
  }

  /** Starts a reader, and waits until the replicas serve it. */
  RedisFailoverClient reader() {
    RedisFailoverClient reader = startReader(Map.of());
    awaitReplicaReads(reader);
    return reader;
  }

  RedisFailoverClient startReader(Map<String, String> more) {
    RedisFailoverClient reader =
        election
            .builder()
            .settings(settings)
            .settings(Map.of("mayLead", "false"))
            .settings(more)
            .addressMapper(this::throughRelay)
            .metrics(new Causes())
            .build();
    readers.add(reader);
    return reader;
  }

  private HostAndPort throughRelay(HostAndPort address) {
    return relays.values().stream()
        .map(relay -> relay.map(address))
        .filter(mapped -> !mapped.equals(address))
        .findFirst()
        .orElse(address);
  }

  /**
   * Increments {@link #KEY}, copies it to the key {@code hash}, and returns when as many replicas
   * have it as a default write needs.
   */
  String write() {
    try (Jedis other = connect(master)) {
      String value = Long.toString(other.incr(KEY));
      other.hset("hash", KEY, value);
      assertThat(other.waitReplicas(replicas.size() / 2, Waits.DEFAULT.toMillis()))
          .isGreaterThanOrEqualTo(replicas.size() / 2);
      return value;
    }
  }

  Jedis connect(RedisNode node) {
    return new Jedis(
        new HostAndPort(node.address().host(), node.port()),
        election.servers().access().client().socketTimeoutMillis(0).build());
  }

  /** The replica keeps answering, and its link stays up, but it applies no further write. */
  static void stopApplying(RedisNode replica) {
    replica.command("CLIENT", "PAUSE", "600000", "WRITE");
  }

  /** Repeats 100 steps until the master serves at most 5 of their {@code GET} commands. */
  void awaitAtReplicas(Runnable step) {
    await()
        .pollInSameThread()
        .untilAsserted(() -> assertThat(getsAt(master, step)).isLessThanOrEqualTo(5));
  }

  void awaitReplicaReads(UnifiedJedis reader) {
    awaitAtReplicas(() -> reader.get(KEY));
  }

  /** Returns how many {@code GET} commands the node runs during 100 steps. */
  static long getsAt(RedisNode node, Runnable step) {
    long before = node.calls("get");
    for (int i = 0; i < 100; i++) {
      step.run();
    }
    return node.calls("get") - before;
  }

  /** Returns how many reads the master has served for this reason, according to the metrics. */
  long masterReads(String cause) {
    return causes.getOrDefault(cause, new LongAdder()).sum();
  }

  /** Returns how many reads the master has served for any reason. */
  long masterReads() {
    return causes.values().stream().mapToLong(LongAdder::sum).sum();
  }

  private final class Causes implements FailoverMetrics {
    @Override
    public void measured(MeterDefinition meter, long amount, String... tags) {
      if (meter == FailoverMeter.MASTER_READS) {
        causes.computeIfAbsent(tags[0], any -> new LongAdder()).add(amount);
      }
    }
  }

  @Override
  public void close() {
    callers.close();
    relays.values().forEach(Relay::close);
    readers.forEach(RedisFailoverClient::close);
    election.close();
  }
}
