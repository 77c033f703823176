package io.github.jedisfailover.bench;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.comparison.ReadmeSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.util.Pool;

/** The clients that {@link InterfaceSpeed} compares. A name is an interface and its settings. */
final class Contenders implements AutoCloseable {

  static final String LETTUCE = "lettuce";
  static final String LETTUCE_WITH_WAIT = "lettuce+wait";
  static final String JEDIS = "jedis";
  static final String DEFAULT = "default";
  static final String TEMPLATE = "spring";
  static final List<String> INTERFACES = List.of("client", "asPool", "RedisClient", TEMPLATE);

  private final Map<String, BiFunction<Workload, Values, Runnable>> all = new LinkedHashMap<>();
  private final Set<String> applications = new HashSet<>();
  private final Deque<Runnable> closers = new ArrayDeque<>();
  private final List<NodeAddress> nodes;

  /**
   * @param nodes the first is the master
   */
  Contenders(List<NodeAddress> nodes) {
    this.nodes = nodes;
  }

  /** {@code WAIT} blocks its connection, so the second peer takes each one from its pool. */
  void addLettuce() {
    addApplication(LETTUCE, start(LETTUCE));
    SpringVariant waiting = start(LETTUCE);
    ((LettuceConnectionFactory) waiting.template().getRequiredConnectionFactory())
        .setShareNativeConnection(false);
    all.put(
        LETTUCE_WITH_WAIT,
        (workload, values) -> SpringRequests.withWait(waiting, workload, values));
  }

  void addJedis() {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(SpringVariant.PEER_POOL);
    pool.setMaxIdle(SpringVariant.PEER_POOL);
    RedisClient jedis =
        RedisClient.builder()
            .hostAndPort(nodes.get(0).host(), nodes.get(0).port())
            .poolConfig(pool)
            .build();
    closers.push(jedis::close);
    all.put(JEDIS, (workload, values) -> JedisRequests.of(jedis, workload, values));
  }

  /**
   * Adds this library.
   *
   * @param setting {@link #DEFAULT}, or {@code NAME=VALUE}
   */
  void addOurs(String setting, List<String> interfaces) {
    boolean unset = DEFAULT.equals(setting);
    String[] parts = setting.split("=", 2);
    RedisFailover failover =
        RedisFailover.builder()
            .nodes(nodes.toArray(NodeAddress[]::new))
            .settings(unset ? Map.of() : Map.of(parts[0], parts[1]))
            .build();
    closers.push(failover::close);
    if (nodes.size() > 1) {
      ReadmeSettings.awaitHealthy(failover.failoverClient());
    }
    Pool<Jedis> pool = failover.failoverClient().asPool();
    for (String type : interfaces) {
      String name = type + " " + setting;
      switch (type) {
        case "client" -> all.put(name, (w, v) -> JedisRequests.of(failover.failoverClient(), w, v));
        case "asPool" -> all.put(name, (w, v) -> JedisRequests.of(pool, w, v));
        case "RedisClient" ->
            all.put(name, (w, v) -> JedisRequests.of(failover.redisClient(), w, v));
        case TEMPLATE -> addApplication(name, start(unset ? "ours" : "ours+" + setting));
        default ->
            throw new IllegalArgumentException(
                "--interfaces must be among " + INTERFACES + ", but has " + type);
      }
    }
  }

  private SpringVariant start(String variant) {
    SpringVariant application = new SpringVariant(variant, nodes);
    closers.push(application::close);
    return application;
  }

  private void addApplication(String name, SpringVariant application) {
    applications.add(name);
    all.put(name, (workload, values) -> SpringRequests.of(application, workload, values));
  }

  /** Prepares the request of each client that takes part in this workload. The peer comes first. */
  Map<String, Runnable> requests(Workload workload, Values values) {
    Map<String, Runnable> requests = new LinkedHashMap<>();
    all.forEach(
        (name, source) -> {
          boolean idleWait = workload == Workload.READ && LETTUCE_WITH_WAIT.equals(name);
          if (workload.hasCommands() ? !idleWait : applications.contains(name)) {
            requests.put(name, source.apply(workload, values));
          }
        });
    return requests;
  }

  @Override
  public void close() {
    closers.forEach(Runnable::run);
  }
}
