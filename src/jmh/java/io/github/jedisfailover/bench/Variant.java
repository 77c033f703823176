package io.github.jedisfailover.bench;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.comparison.ReadmeSettings;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;

/**
 * The clients under measurement; plain Jedis uses only the master, and the others have the default
 * settings.
 */
@State(Scope.Benchmark)
public class Variant {
  static final String NODES = "bench.nodes";

  private final Map<Client, UnifiedJedis> clients = new EnumMap<>(Client.class);
  private RedisFailover pair;
  private int turn;
  private UnifiedJedis redis;

  UnifiedJedis client() {
    return redis;
  }

  /** Returns the value of the property {@link #NODES}, which begins with the master. */
  static String nodes(RedisGroup group) {
    return Stream.of(group.addresses()).map(NodeAddress::toString).collect(Collectors.joining(","));
  }

  @Setup(Level.Trial)
  public void open() {
    NodeAddress[] nodes =
        Stream.of(System.getProperty(NODES).split(","))
            .map(NodeAddress::parse)
            .toArray(NodeAddress[]::new);
    try (Jedis master = new Jedis(nodes[0].host(), nodes[0].port())) {
      for (String key : Keys.all()) {
        master.set(key, Keys.VALUE);
      }
      master.waitReplicas(ReadmeSettings.REPLICAS, 0);
    }
    RedisFailoverClient ours = ReadmeSettings.client(nodes).build();
    clients.put(Client.RAW, raw(nodes[0]));
    clients.put(Client.OURS, ours);
    clients.put(Client.PAIR, pair(nodes));
    ReadmeSettings.awaitHealthy(ours);
  }

  /** Warm-up takes whole rounds, so turn 0 of the measurement is turn 0 here too. */
  @Setup(Level.Iteration)
  public void nextTurn() {
    redis = clients.get(Turns.client(turn++));
  }

  private static UnifiedJedis raw(NodeAddress server) {
    return RedisClient.builder()
        .hostAndPort(new HostAndPort(server.host(), server.port()))
        .poolConfig(pool())
        .build();
  }

  private UnifiedJedis pair(NodeAddress... nodes) {
    pair = RedisFailover.builder().nodes(nodes).build();
    return RedisClient.builder()
        .connectionProvider(pair.connectionProvider())
        .commandExecutor(pair.commandExecutor())
        .clientConfig(pair.clientConfig())
        .build();
  }

  private static ConnectionPoolConfig pool() {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(16);
    pool.setMaxIdle(16);
    return pool;
  }

  @TearDown(Level.Trial)
  public void close() {
    clients.values().forEach(UnifiedJedis::close);
    pair.close();
  }
}
