package io.github.jedisfailover.acceptance.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.integration.spring.SampleBuild;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The three Redis servers and two application instances of a sample. */
final class SampleDeployment {
  static final List<String> SERVERS = List.of("redis-0", "redis-1", "redis-2");
  static final List<String> APPS = List.of("app-0", "app-1");

  final List<ShopClient> shops = new ArrayList<>();
  private final ComposeProject project;

  /** Configures the project, and starts nothing. */
  SampleDeployment(ComposeProject project, RedisServers local)
      throws IOException, InterruptedException {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
    this.project = project;
    project.environment.put("APP_JAR", SampleBuild.jar().toString());
    project.environment.put(
        "REDIS_IMAGE", System.getenv().getOrDefault("JEDIS_FAILOVER_REDIS_IMAGE", ""));
    for (int i = 0; i < APPS.size(); i++) {
      int port = local.ports().any(RedisServers.LOOPBACK);
      shops.add(new ShopClient(RedisServers.LOOPBACK + ":" + port));
      project.environment.put("APP_" + i + "_PORT", String.valueOf(port));
      project.place(APPS.get(i), 100 + i);
    }
    placeServers(10, 11, 12);
    setJavaOptions("");
  }

  void setJavaOptions(String options) throws IOException {
    for (String app : APPS) {
      project.override(
          app,
          "environment",
          Map.of(
              "JAVA_TOOL_OPTIONS", "-Xmx160m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 " + options));
    }
  }

  /** Replaces the earlier overrides of the variables of the servers' next containers. */
  void overrideServerVariables(Map<String, String> variables) throws IOException {
    for (String server : SERVERS) {
      project.override(server, "environment", variables);
    }
  }

  void omitReplicationUser() throws IOException {
    overrideServerVariables(Map.of("REDIS_REPLICATION_USER", "", "REDIS_MASTERUSER", ""));
  }

  void assertReplicasAuthenticateAs(String user) {
    assertThat(redis(master(), "CLIENT LIST TYPE replica").lines())
        .hasSize(2)
        .allMatch(client -> client.contains(" user=" + user + " "));
  }

  void assertRewriteIsAllowedOnce() {
    for (String server : SERVERS) {
      assertThat(redis(server, "CONFIG GET ignore-warnings").split("\\s"))
          .containsOnlyOnce("jedis-failover-rewrite=yes");
    }
  }

  void placeServers(int... addresses) throws IOException {
    for (int i = 0; i < addresses.length; i++) {
      project.place(SERVERS.get(i), addresses[i]);
    }
  }

  /** Stops a server gracefully, and starts a new container with its volume. */
  void recreate(String server, int address) throws IOException {
    project.place(server, address);
    project.compose("up --detach --force-recreate " + server);
  }

  String exec(String server, String script) {
    return project.run("docker exec " + project.container(server) + " sh -c '" + script + "'");
  }

  String redis(String server, String command) {
    return exec(server, "REDISCLI_AUTH=\"$REDIS_PASSWORD\" redis-cli " + command);
  }

  String master() {
    List<String> masters =
        SERVERS.stream().filter(s -> redis(s, "ROLE").startsWith("master")).toList();
    assertThat(masters).as("masters").hasSize(1);
    return masters.get(0);
  }

  void awaitHealthy() {
    await()
        .untilAsserted(
            () -> {
              shops.forEach(ShopClient::assertHealthy);
              assertThat(redis(master(), "INFO replication").lines())
                  .filteredOn(line -> line.contains("state=online"))
                  .hasSize(2);
            });
  }

  /** An operation on the containers. */
  interface Operation {
    void run() throws Exception;
  }

  /** Writes through both instances before, during and after an operation, and prints the gaps. */
  void writeDuring(String name, Operation operation) throws Exception {
    ScheduledExecutorService writers = Executors.newScheduledThreadPool(shops.size());
    try {
      shops.forEach(
          shop -> writers.scheduleWithFixedDelay(shop::write, 0, 20, TimeUnit.MILLISECONDS));
      awaitWrites();
      shops.forEach(ShopClient::takeLongestGapMillis);
      operation.run();
      awaitWrites();
    } finally {
      writers.shutdown();
    }
    await().until(writers::isTerminated);
    System.out.printf(
        "Longest write gaps, %s: %s ms%n",
        name, shops.stream().map(ShopClient::takeLongestGapMillis).toList());
  }

  private void awaitWrites() {
    for (ShopClient shop : shops) {
      int before = shop.acknowledged.size();
      await("writes through " + shop.address).until(() -> shop.acknowledged.size() > before + 10);
    }
  }

  /** Waits until the group is healthy and every server has every acknowledged write. */
  void assertNothingLost() {
    awaitHealthy();
    for (String server : SERVERS) {
      await()
          .untilAsserted(
              () -> {
                Set<String> missing = new HashSet<>();
                shops.forEach(shop -> missing.addAll(shop.acknowledged));
                redis(server, "KEYS note:*").lines().forEach(missing::remove);
                assertThat(missing.size()).as("acknowledged writes that %s lacks", server).isZero();
              });
    }
  }
}
