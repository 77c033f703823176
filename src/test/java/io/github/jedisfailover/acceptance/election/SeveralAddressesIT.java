package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each host name has two addresses, and its server listens only on the second. */
class SeveralAddressesIT {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"election", "voter", "unmonitored", "stranger", "late", "empty"})
  void aClientUsesTheAddressThatAnswers(String scenario) throws IOException {
    assumeTrue(System.getProperty("os.name").contains("Linux"), "needs all of 127.0.0.0/8");
    String lines = "127.39.1.N redis-N\n127.39.2.N redis-N";
    Path hosts =
        Files.write(
            directory.resolve("hosts"),
            IntStream.rangeClosed(1, 3).mapToObj(n -> lines.replace("N", "" + n)).toList());
    Path output = directory.resolve("output");
    List<String> command = ChildJvm.command("-Djdk.net.hosts.file=" + hosts, "-Dha.log=INFO");
    command.addAll(List.of(Application.class.getName(), scenario));
    Process application =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      await().atMost(Waits.JVM_START).until(() -> !application.isAlive());
      assertThat(application.exitValue()).as(Files.readString(output)).isZero();
    } finally {
      application.destroy();
    }
  }

  /** Runs in its own JVM, which resolves host names with a file. */
  static final class Application {
    private final RedisServers servers;
    private final int port;
    private final RedisGroup group;

    private Application(RedisServers servers) {
      this.servers = servers;
      port = servers.ports().any(RedisServers.LOOPBACK);
      group =
          servers.group(
              IntStream.rangeClosed(1, 3)
                  .mapToObj(n -> new NodeAddress("127.39.2." + n, port))
                  .toArray(NodeAddress[]::new));
    }

    public static void main(String[] args) {
      try (RedisServers servers = RedisServers.open()) {
        Application application = new Application(servers);
        switch (args[0]) {
          case "election" -> application.failsOver("");
          case "voter" ->
              application.failsOver(
                  "?listen=auto&monitors=127.0.0.1:" + servers.ports().any(RedisServers.LOOPBACK));
          case "unmonitored" -> application.writesWithoutMonitors();
          case "late" -> application.ignoresAServerThatAloneAnswers();
          case "empty" -> application.copiesNothingToAStranger();
          default -> application.ignoresAStranger();
        }
      }
    }

    private RedisFailoverClient client(String nodes, String options) {
      return RedisFailoverClient.builder()
          .uri("redis+failover://" + nodes.replace("P", "" + port) + options)
          .startTimeout(Waits.DEFAULT)
          .callTimeout(Waits.DEFAULT)
          .build();
    }

    private RedisFailoverClient client(String options) {
      return client("redis-1:P,redis-2:P,redis-3:P", options);
    }

    private void awaitGroup(RedisFailoverClient client) {
      eventually()
          .untilAsserted(
              () -> {
                assertThat(client.topology().current().nodes())
                    .extracting(NodeView::address)
                    .containsExactlyInAnyOrder(group.addresses());
                assertThat(client.health().reasons()).isEmpty();
              });
    }

    private void failsOver(String options) {
      try (RedisFailoverClient client = client(options)) {
        client.set("order", "paid");
        awaitGroup(client);
        group.awaitReplicated();

        group.master().kill();

        assertThat(client.getDel("order")).isEqualTo("paid");
      }
    }

    private void writesWithoutMonitors() {
      try (RedisFailoverClient client = client("?staticNodes=true")) {
        client.set("order", "paid");
      }
    }

    private void ignoresAServerThatAloneAnswers() {
      group.replicas().forEach(RedisNode::kill);
      RedisNode stranger = group.nodes().get(0);
      String uri = "redis+failover://redis-1:P,redis-2:P,redis-3:P";

      assertThatThrownBy(
              () -> {
                try (RedisFailoverClient client =
                    RedisFailoverClient.builder()
                        .uri(uri.replace("P", "" + port))
                        .startTimeout(Duration.ofSeconds(4))
                        .build()) {
                  client.set("order", "paid");
                }
              })
          .hasMessageNotContaining(stranger.address().toString());
      assertThat(stranger.command("GET", "order")).isNull();
    }

    /** The third node is down, and an empty server has the second address of its name. */
    private void copiesNothingToAStranger() {
      RedisNode master = servers.start(new NodeAddress("127.39.1.1", port));
      servers.start(new NodeAddress("127.39.1.2", port)).replicaOf(master);
      RedisNode stranger = group.nodes().get(2);
      stranger.promote();
      int voter = servers.ports().any(RedisServers.LOOPBACK);

      try (RedisFailoverClient client = client("?listen=auto&monitors=127.0.0.1:" + voter)) {
        client.set("order", "paid");
        long before = stranger.calls("info");
        eventually().until(() -> stranger.calls("info") > before + 5);

        assertThat(client.topology().current().nodes())
            .extracting(NodeView::address)
            .doesNotContain(stranger.address());
        assertThat(stranger.command("GET", "order")).isNull();
      }
    }

    /** The record has the node at its first address, and another server has the second. */
    private void ignoresAStranger() {
      RedisNode stranger = group.nodes().get(2);
      stranger.promote();
      stranger.command("SET", "order", "foreign");
      RedisNode node = servers.start(new NodeAddress("127.39.1.3", port));
      node.replicaOf(group.nodes().get(0));
      try (RedisFailoverClient founder = client("127.39.2.1:P,127.39.2.2:P,127.39.1.3:P", "")) {
        eventually().until(() -> founder.health().reasons().isEmpty());
      }
      node.kill();

      try (RedisFailoverClient client = client("")) {
        client.set("order", "paid");
        long before = stranger.calls("config|get");
        eventually().until(() -> stranger.calls("config|get") > before + 1);

        assertThat(client.topology().current().nodes())
            .extracting(NodeView::address)
            .doesNotContain(stranger.address());
        assertThat(ElectionStage.setting(stranger)).isEmpty();
        assertThat(stranger.command("GET", "order")).isEqualTo("foreign");
      }
    }
  }
}
