package io.github.jedisfailover.acceptance.samples;

import static io.github.jedisfailover.docs.Manifest.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.gson.Gson;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.containers.Engine;
import io.github.jedisfailover.testsupport.BuiltJars;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Runs the chart's proxy in front of its servers, with plain Jedis as the client. */
@Tag("alone")
@Tag("deploy")
class HelmProxyIT {
  private static final String PROXY = "shop-redis-proxy-0";
  private static final String MONITOR = "shop-redis-monitor-0";
  private static final int MAX_CONNECTIONS = 5;

  private final RedisServers local = RedisServers.open();
  private final int port = local.ports().any(RedisServers.LOOPBACK);
  private final int probePort = local.ports().any(RedisServers.LOOPBACK);
  private final String monitorImage = "monitor-" + UUID.randomUUID() + ":test";
  private ChartDeployment group;

  private void install(int nodes) throws IOException {
    Engine.assume();
    Object image =
        ChartDeployment.image(System.getenv().getOrDefault("HAPROXY_IMAGE", "haproxy:3.0"));
    Object values =
        Map.of(
            "proxy", Map.of("enabled", true, "image", image, "maxConnections", MAX_CONNECTIONS),
            "monitors", Map.of("enabled", true, "image", ChartDeployment.image(monitorImage)));
    group = new ChartDeployment(local, nodes, new Gson().toJson(values));
    group.project.place(PROXY, 100);
    group.project.place(MONITOR, 101);
    String host = RedisServers.LOOPBACK + ":";
    group.project.override(
        PROXY, "ports", List.of(host + port + ":6379", host + probePort + ":8080"));
    group.startServers();
    group.project.compose("up --detach " + PROXY);
    awaitProbe(200);
  }

  @AfterEach
  void remove() {
    try (local) {
      if (group != null) {
        group.close();
        group.project.succeeds("docker image rm --force " + monitorImage);
      }
    }
  }

  @Test
  void itFollowsTheFailoversAfterAHangAndACrash() throws Exception {
    install(3);
    startTheMonitor();
    String first = writeToAMasterOtherThan("", "a");
    try (Jedis held = connect()) {
      group.project.compose("pause shop-redis-0");
      assertIsClosed(held);
    }
    String second = writeToAMasterOtherThan(first, "b");
    group.project.compose("unpause shop-redis-0");
    await().until(() -> group.redis("shop-redis-0", "INFO replication").contains("link_status:up"));

    for (String server : group.servers) {
      if (group.redis(server, "INFO server").contains(second)) {
        group.project.compose("kill " + server);
      }
    }
    writeToAMasterOtherThan(second, "c");

    try (Jedis jedis = connect()) {
      assertThat(jedis.lrange("list", 0, -1)).containsExactly("a", "b", "c");
    }
  }

  @Test
  void itRoutesOnlyToTheOnlyMasterWithAHealthyReplica() throws Exception {
    install(4);
    group.redis("shop-redis-2", "REPLICAOF NO ONE");
    group.redis("shop-redis-3", "REPLICAOF " + group.address("shop-redis-2") + " 6379");
    assertIsRefusing();

    // The first master keeps the connection of its only replica, which no longer acknowledges.
    group.project.compose("pause shop-redis-1");
    awaitProbe(200);
    group.awaitLog(PROXY, "The master has no healthy replica");
    try (Jedis held = connect()) {
      assertThat(group.redis("shop-redis-2", "INFO server")).contains(runId(held));
      group.redis("shop-redis-2", "REPLICAOF 127.0.0.1 1");
      assertIsClosed(held);
    }
    assertIsRefusing();

    group.project.compose("unpause shop-redis-1");
    awaitProbe(200);
  }

  @Test
  void itFollowsServersToNewAddresses() throws Exception {
    install(3);
    String former = writeToAMasterOtherThan("", "a");
    group.write("DEL list");

    group.replace(group.servers);

    writeToAMasterOtherThan(former, "b");
  }

  @Test
  void itIsReadyWhileItReachesAnyServerAndLiveWithoutOne() throws Exception {
    install(3);
    Map<String, Object> container =
        KubernetesSample.container(
            at(group.release.resource("Deployment", "shop-redis-proxy"), "spec"));
    assertThat(container).containsKey("readinessProbe").doesNotContainKey("startupProbe");
    String readiness = at(container, "readinessProbe", "httpGet", "path");
    String liveness = at(container, "livenessProbe", "httpGet", "path");
    group.write("SET order paid");

    group.project.compose("kill " + String.join(" ", group.servers));
    awaitProbe(readiness, 503);
    assertThat(probe(liveness)).isEqualTo(200);

    // The names of stopped containers do not resolve.
    group.project.compose("restart " + PROXY);
    awaitProbe(liveness, 200);
    assertThat(probe(readiness)).isEqualTo(503);

    group.replace(List.of("shop-redis-1"));
    awaitProbe(readiness, 200);
    assertIsRefusing();
  }

  /** Otherwise the kubelet would restart a proxy that is merely full. */
  @Test
  void itAnswersProbesAtItsLimitOfConnections() throws Exception {
    install(3);
    List<Jedis> clients = Stream.generate(this::connect).limit(MAX_CONNECTIONS).toList();
    try {
      assertThat(probe("/livez")).isEqualTo(200);
    } finally {
      clients.forEach(Jedis::close);
    }
  }

  private void startTheMonitor() throws IOException {
    Path context = local.scratch("monitor");
    Path jar = BuiltJars.endingWith("-cli.jar");
    Files.copy(jar, context.resolve(jar.getFileName()));
    // A clone that was upgraded also has the jar of an earlier version.
    Files.writeString(context.resolve("jedis-failover-0.1.0-SNAPSHOT-cli.jar"), "outdated");
    String base = System.getenv("JAVA_IMAGE") == null ? "" : " --build-arg JAVA_IMAGE";
    group.project.run(
        "docker build -f samples/kubernetes/monitor.Dockerfile -t %s%s %s"
            .formatted(monitorImage, base, context));
    group.project.compose("up --detach " + MONITOR);
    group.awaitLog(MONITOR, "health is UP");
  }

  /** Returns the run ID of the master, once a replica has the value. */
  private String writeToAMasterOtherThan(String former, String value) {
    await()
        .ignoreExceptionsInstanceOf(JedisConnectionException.class)
        .until(
            () -> {
              try (Jedis jedis = connect()) {
                return !runId(jedis).equals(former);
              }
            });
    try (Jedis jedis = connect()) {
      jedis.rpush("list", value);
      assertThat(jedis.waitReplicas(1, Waits.DEFAULT.toMillis() / 2)).isPositive();
      return runId(jedis);
    }
  }

  /** A replica would keep the subscription, so it ends only if the proxy closes it. */
  private static void assertIsClosed(Jedis held) {
    assertThatThrownBy(() -> held.subscribe(new JedisPubSub() {}, "channel"))
        .isInstanceOf(JedisConnectionException.class)
        .hasMessageNotContaining("timed out");
  }

  private void assertIsRefusing() {
    awaitProbe(503);
    assertThatThrownBy(() -> connect().close()).isInstanceOf(JedisConnectionException.class);
  }

  private void awaitProbe(int status) {
    awaitProbe("/master", status);
  }

  private void awaitProbe(String path, int status) {
    await(path + " returns " + status)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> probe(path) == status);
  }

  private int probe(String path) throws IOException {
    URI uri = URI.create("http://" + RedisServers.LOOPBACK + ":" + probePort + path);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    connection.setReadTimeout((int) Waits.DEFAULT.toMillis());
    try {
      return connection.getResponseCode();
    } finally {
      connection.disconnect();
    }
  }

  private Jedis connect() {
    int timeout = (int) Waits.DEFAULT.toMillis();
    return new Jedis(
        RedisServers.LOOPBACK,
        port,
        DefaultJedisClientConfig.builder()
            .password(ChartDeployment.PASSWORD)
            .socketTimeoutMillis(timeout)
            .blockingSocketTimeoutMillis(timeout)
            .build());
  }

  private static String runId(Jedis jedis) {
    return jedis.info("server").lines().filter(line -> line.startsWith("run_id:")).findAny().get();
  }
}
