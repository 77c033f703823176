package io.github.jedisfailover.acceptance.samples;

import static io.github.jedisfailover.acceptance.samples.SampleDeployment.SERVERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.docs.DocumentedCommand;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.SearchPath;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisException;

/** Redis runs in Compose, and the client on the host knows only the published ports. */
@Tag("alone")
@Tag("deploy")
class RedisOnlySampleIT {
  private static final String FILE = "samples/compose/redis-only.yaml";

  /** In each container, this port leads to the server while its own port is blocked. */
  private static final int SIDE_PORT = 16_379;

  private final RedisServers local = RedisServers.open();
  private final List<String> nodes = new ArrayList<>();
  private ComposeProject project;

  @BeforeEach
  void configure() throws Exception {
    project = new ComposeProject(Path.of(FILE), local.scratch("compose"));
    project.environment.put(
        "REDIS_IMAGE", System.getenv().getOrDefault("JEDIS_FAILOVER_REDIS_IMAGE", ""));
    for (int i = 0; i < SERVERS.size(); i++) {
      int port = local.ports().any(RedisServers.LOOPBACK);
      nodes.add("localhost:" + port);
      project.environment.put("REDIS_" + i + "_PORT", String.valueOf(port));
      project.place(SERVERS.get(i), 10 + i);
    }
  }

  @AfterEach
  void remove() {
    try (local) {
      if (project != null) {
        project.close();
      }
    }
  }

  @Test
  void theServersReplicateFromTheNewMasterAfterAKill() throws Exception {
    killAndRestart(server -> {});
  }

  /**
   * No DNS server answers for the name of a stopped container here. A replica that looked up its
   * master's name would block, and only a failover before its first lookup would succeed.
   */
  @Test
  void aFailoverSucceedsAfterTheNameOfTheMasterHasGone() throws Exception {
    documented("up");
    try (RedisFailoverClient client = client()) {
      writeAndAwaitReplication(client, "before", SERVERS);
      await().untilAsserted(() -> assertThat(client.health().status()).isEqualTo(HealthStatus.UP));
    }
    documented("kill");
    List<String> replicas = List.of("redis-1", "redis-2");
    await("the replicas have tried to reconnect")
        .until(
            () ->
                replicas.stream()
                    .allMatch(
                        replica ->
                            redis(replica, "INFO replication")
                                .matches(
                                    "(?s).*master_link_down_since_seconds:([2-9]|[0-9]{2}).*")));

    try (RedisFailoverClient client = client()) {
      writeAndAwaitReplication(client, "after the kill", replicas);
    }
  }

  /**
   * As with Docker Desktop, the host cannot reach the addresses that the servers report. On Linux,
   * a container cannot tell a published port from a direct connection, so the test publishes
   * another port.
   */
  @Test
  void theHostNeedsNoRouteToTheContainers() throws Exception {
    String missing = Partition.missing();
    assumeTrue(missing.isEmpty(), missing);
    SearchPath.assumeInstalled("nsenter");
    nodes.clear();
    for (String server : SERVERS) {
      int port = local.ports().any(RedisServers.LOOPBACK);
      nodes.add("localhost:" + port);
      project.override(server, "ports", List.of("127.0.0.1:" + port + ":" + SIDE_PORT));
    }
    killAndRestart(this::blockHost);
  }

  /** The rules are in the container's network namespace, and end with it. */
  private void blockHost(String server) {
    String pid = inspect(server, "{{.State.Pid}}");
    String iptables = "nsenter --target " + pid + " --net iptables -w -A PREROUTING -p tcp ";
    project.run(iptables + "-t raw -s " + project.gateway() + " --dport 6379 -j DROP");
    project.run(iptables + "-t nat --dport " + SIDE_PORT + " -j REDIRECT --to-ports 6379");

    String address = inspect(server, "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}");
    assertThatThrownBy(
            () -> {
              try (Socket direct = new Socket()) {
                direct.connect(new InetSocketAddress(address, 6379), 200);
              }
            })
        .isInstanceOf(SocketTimeoutException.class);
  }

  private String inspect(String server, String format) {
    return project.run("docker inspect --format '" + format + "' " + project.container(server));
  }

  private RedisFailoverClient client() {
    return RedisFailoverClient.builder()
        .nodes(nodes.toArray(String[]::new))
        .election(ElectionMode.NODES)
        .build();
  }

  private void killAndRestart(Consumer<String> onStart) throws Exception {
    documented("up");
    SERVERS.forEach(onStart);
    try (RedisFailoverClient client = client()) {
      writeAndAwaitReplication(client, "before", SERVERS);
      await().untilAsserted(() -> assertThat(client.health().status()).isEqualTo(HealthStatus.UP));

      documented("kill");
      writeAndAwaitReplication(client, "after the kill", List.of("redis-1", "redis-2"));

      documented("start");
      onStart.accept("redis-0");
      writeAndAwaitReplication(client, "after the restart", SERVERS);
      assertThat(redis("redis-0", "ROLE")).startsWith("slave");
      assertThat(redis("redis-0", "DBSIZE")).isEqualTo("3");
    }
    documented("down");
  }

  /** Waits until one of the servers is the master, and all others replicate directly from it. */
  private void writeAndAwaitReplication(
      RedisFailoverClient client, String key, List<String> servers) {
    await("a write " + key)
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(() -> "OK".equals(client.set(key, "value")));
    await("replication " + key)
        .untilAsserted(
            () -> {
              List<String> states =
                  servers.stream().map(server -> redis(server, "INFO replication")).toList();
              assertThat(states)
                  .filteredOn(state -> state.contains("role:master"))
                  .as("%s", states)
                  .singleElement()
                  .satisfies(
                      master ->
                          assertThat(master.lines())
                              .filteredOn(line -> line.contains("state=online"))
                              .hasSize(servers.size() - 1));
              assertThat(servers).allMatch(s -> redis(s, "GET '" + key + "'").equals("value"));
            });
  }

  private String redis(String server, String command) {
    return project.run("docker exec " + project.container(server) + " redis-cli " + command);
  }

  /** The project names the file in a variable, together with its overrides. */
  private void documented(String verb) throws Exception {
    project.run(
        DocumentedCommand.of(RedisOnlySampleIT.class).stream()
            .filter(command -> command.text().contains(FILE + " " + verb))
            .findFirst()
            .orElseThrow(),
        Map.of(" -f " + FILE, ""));
  }
}
