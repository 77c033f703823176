package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes return under their host names with new addresses, as the pods of a StatefulSet do. */
class ElectionHostNamesIT {
  private final RedisServers servers = RedisServers.open();
  private final int port = servers.ports().any(RedisServers.LOOPBACK);
  private final RedisNode[] pods = new RedisNode[3];
  private final Path hosts = servers.scratch("dns").resolve("hosts");
  private final Path output = servers.scratch("dns").resolve("output");
  private int addresses;
  private Process application;

  @AfterEach
  void close() {
    if (application != null) {
      application.destroyForcibly();
    }
    servers.close();
  }

  @Test
  void everyNodeGetsANewAddressInTurnAndThenAllAtOnce() throws IOException {
    assumeTrue(System.getProperty("os.name").contains("Linux"), "needs all of 127.0.0.0/8");
    replace(0);
    for (int pod : new int[] {1, 2}) {
      replace(pod, "--replicaof", pods[0].address().host(), "" + port);
    }
    group().awaitInSync(pods[0]);
    startApplication();
    awaitHealthyGroup();

    for (int pod = 2; pod >= 0; pod--) {
      replace(pod, "--replicaof", "127.0.0.1", "1");
      awaitHealthyGroup();
    }
    assertThat(group().master().command("GET", "first")).isEqualTo("kept");

    // Without persistence the data is gone, and an operator makes the first pod the master.
    Stream.of(pods).forEach(RedisNode::kill);
    replace(0);
    for (int pod : new int[] {1, 2}) {
      replace(pod, "--replicaof", pods[0].address().host(), "" + port);
    }
    eventually()
        .untilAsserted(
            () ->
                assertThat(record(pods[0]).members().all())
                    .containsExactlyInAnyOrder(group().addresses()));
  }

  private RedisGroup group() {
    return new RedisGroup(List.of(pods));
  }

  private void replace(int pod, String... arguments) throws IOException {
    if (pods[pod] != null) {
      pods[pod].kill();
    }
    pods[pod] = servers.start(new NodeAddress("127.36.0." + ++addresses, port), arguments);
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < pods.length; i++) {
      lines.append(pods[i] == null ? "" : pods[i].address().host() + " redis-" + i + "\n");
    }
    Path next = Files.writeString(hosts.resolveSibling("next"), lines);
    Files.move(next, hosts, StandardCopyOption.ATOMIC_MOVE);
  }

  private void startApplication() throws IOException {
    application =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dha.log=INFO",
                "-Djdk.net.hosts.file=" + hosts,
                "-Dsun.net.inetaddr.ttl=0",
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName(),
                "" + port)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
  }

  private void awaitHealthyGroup() {
    eventually()
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              String log = Files.readString(output);
              RedisNode master = group().master();
              ElectionRecord record = record(master);
              assertThat(record.members().all())
                  .as(log)
                  .containsExactlyInAnyOrder(group().addresses());
              assertThat(record.group().attached())
                  .as(log)
                  .containsExactlyInAnyOrderElementsOf(
                      group().replicas().stream().map(RedisNode::address).toList());
              assertThat(record.group().nodes().level())
                  .as(log)
                  .containsAll(
                      group().replicas().stream()
                          .map(r -> r.info("server").get("run_id"))
                          .toList());
            });
    RedisNode master = group().master();
    master.command("DEL", "written");
    eventually()
        .untilAsserted(
            () ->
                assertThat(master.command("GET", "written"))
                    .as(Files.readString(output))
                    .isNotNull());
  }

  /** Writes until its standard input ends. It resolves host names with the test's file. */
  static final class Application {
    private Application() {}

    public static void main(String[] args) throws IOException {
      String uri = "redis+failover://redis-0:P,redis-1:P,redis-2:P?copies=1&durability=replicated";
      RedisFailoverClient client =
          RedisFailoverClient.builder()
              .uri(uri.replace("P", args[0]))
              .startTimeout(Waits.DEFAULT)
              .build();
      client.set("first", "kept");
      Workload.start(
          "write",
          1,
          (thread, turn) -> {
            LockSupport.parkNanos(50_000_000); // The load is paced.
            client.set("written", "yes");
          });
      System.in.readAllBytes();
    }
  }
}
