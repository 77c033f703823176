package io.github.jedisfailover.docs;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** The leader runs on a node's host, which resolves its own name to 127.0.1.1 as Debian does. */
@Tag("programs")
class OwnHostNameIT {
  private static final NodeAddress OWN = new NodeAddress("10.0.0.2", 6379);
  private static final NodeAddress OTHER = new NodeAddress("10.0.0.3", 6379);
  private static final List<NodeAddress> NODES =
      List.of(new NodeAddress("10.0.0.1", 6379), OWN, OTHER);
  private static final String HOSTS =
      "127.0.0.1 localhost\n10.0.0.1 redis1\n127.0.1.1 redis2\n10.0.0.3 redis3\n";

  @ParameterizedTest(name = "bind {0}")
  @ValueSource(strings = {"0.0.0.0", "10.0.0.2"})
  void theGroupKnowsTheLocalNodeByItsNetworkAddress(String bind) throws IOException {
    String missing = TinyNetwork.missing();
    assumeTrue(missing.isEmpty(), missing);
    try (RedisServers files = RedisServers.open();
        TinyNetwork network = TinyNetwork.open()) {
      Path home = files.scratch("application");
      TinyHost local = network.host("redis2", OWN.host());
      local.mount(Files.writeString(home.resolve("hosts"), HOSTS), "/etc/hosts");
      TinyProgram master = server(files, network.host("redis1", "10.0.0.1"), "--bind 0.0.0.0");
      String replica = "--replicaof 10.0.0.1 6379 --bind ";
      Stream.of(
              server(files, local, replica + bind + " --replica-priority 1"),
              server(files, network.host("redis3", OTHER.host()), replica + "0.0.0.0"))
          .forEach(server -> server.awaitPrinted("Finished with success"));
      List<String> java = ChildJvm.command("-Xmx128m", "-Dha.log=INFO");
      java.add(Application.class.getName());

      TinyProgram application = local.start(home, home.toString(), Map.of(), java);
      application.awaitPrinted(Application.READY);
      master.kill();

      application.awaitPrinted(Application.REPLICATED);
    }
  }

  private static TinyProgram server(RedisServers files, TinyHost host, String options)
      throws IOException {
    Path home = files.scratch(host.address());
    String words = "--protected-mode no --repl-diskless-sync-delay 0 " + options;
    List<String> command =
        Stream.concat(Stream.of(files.binary().path().toString()), Stream.of(words.split(" ")))
            .toList();
    TinyProgram server = host.start(home, home.toString(), Map.of(), command);
    server.awaitPrinted("Ready to accept");
    return server;
  }

  /** Runs on the host of the second node, and exits at the first failed assertion. */
  static final class Application {
    static final String READY = "The record has the network addresses.";
    static final String REPLICATED = "The local node replicates a write.";

    private Application() {}

    public static void main(String[] args) {
      try (Jedis other = new Jedis(OTHER.host(), OTHER.port(), (int) Waits.DEFAULT.toMillis());
          RedisFailoverClient client =
              RedisFailoverClient.builder()
                  .uri("redis+failover://redis1:6379,redis2:6379,redis3:6379")
                  .startTimeout(Waits.DEFAULT)
                  .callTimeout(Waits.DEFAULT)
                  .build()) {
        eventually().untilAsserted(() -> assertThat(client.health().reasons()).isEmpty());
        eventually().until(() -> storedAt(other) != null);
        assertThat(storedAt(other).nodes()).containsExactlyInAnyOrderElementsOf(NODES);
        assertThat(client.topology().current().nodes())
            .extracting(NodeView::address)
            .containsExactlyInAnyOrderElementsOf(NODES);
        System.out.println(READY);

        eventually().untilAsserted(() -> assertThat(storedAt(other).master()).isEqualTo(OWN));
        client.set("order", "paid");
        eventually().untilAsserted(() -> assertThat(other.get("order")).isEqualTo("paid"));
        System.out.println(REPLICATED);
      }
    }

    private static ElectionRecord storedAt(Jedis node) {
      return Register.parse(node.configGet(Register.SETTING).get(Register.SETTING)).record();
    }
  }
}
