package io.github.jedisfailover.acceptance.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;

/**
 * The rows of the failure table on real servers. {@code downAfter} never expires, so it causes none
 * of these failovers.
 */
class FailureDetectionIT {
  private static final Map<String, String> SETTINGS = Map.of("downAfter", "10m");

  /** The leader replaces a connection that has not replied for 10 s. */
  private static final Duration LONG_HANG = Duration.ofSeconds(12);

  private ElectionStage stage;
  private RedisNode master;
  private List<RedisNode> replicas;
  private RedisFailoverClient client;

  private void start(int replicaCount, Map<String, String> settings) {
    stage = new ElectionStage(replicaCount);
    master = stage.group().master();
    replicas = stage.group().replicas();
    client = stage.client(settings);
    stage.awaitHealthy(client);
    client.set("before", "kept");
    stage.group().awaitReplicated();
  }

  @AfterEach
  void close() {
    if (stage != null) {
      stage.close();
    }
  }

  @Test
  @NeedsRedis7("shutdown-timeout")
  void aMasterThatWaitsForALaggingReplicaBeforeItsShutdownIsSwitchedOver() {
    start(4, SETTINGS);
    master.command("CONFIG", "SET", "shutdown-timeout", "600", "repl-timeout", "600");
    replicas.get(0).freeze();
    client.set("last", "kept");

    ProcessHandle.of(Long.parseLong(master.info("server").get("process_id")))
        .orElseThrow()
        .destroy();

    assertReplaced();
    assertThat(client.getDel("last")).isEqualTo("kept");
  }

  @Test
  void aBusyMasterWithAFullAcceptQueueIsKeptUntilItExits() throws IOException {
    start(2, SETTINGS);
    master.freeze();
    fillAcceptQueue();

    await()
        .pollInterval(Duration.ofMillis(250))
        .during(LONG_HANG)
        .until(() -> replicas.stream().allMatch(r -> r.isInSyncWith(master.address())));
    master.kill();

    assertReplaced();
  }

  @Test
  void aMasterThatRunsALongCommandIsKept() {
    start(2, SETTINGS);
    client.incr("stalls");

    stall(Duration.ofSeconds(10));

    assertKept();
  }

  @Test
  @Tag("alone") // The partition must end before the host counts as lost.
  void aMasterWhoseNetworkIsBrieflyDownIsKept() {
    assumeTrue(Partition.missing().isEmpty(), Partition::missing);
    start(2, SETTINGS);
    client.incr("stalls");
    try (Partition partition = Partition.open()) {
      master.freeze();
      partition.around(master.address());
      await().during(Duration.ofMillis(1_500)).until(() -> Stage.knows(client.topology(), master));
    } finally {
      master.thaw();
    }

    assertKept();
  }

  private void stall(Duration time) {
    try (Jedis jedis = new Jedis(master.address().host(), master.port(), 60_000)) {
      jedis.sendCommand(
          () -> SafeEncoder.encode("DEBUG"), "SLEEP", Long.toString(time.toSeconds()));
    }
  }

  private void assertKept() {
    await()
        .pollInterval(Duration.ofMillis(250))
        .during(Duration.ofSeconds(4))
        .until(() -> replicas.stream().allMatch(r -> r.isInSyncWith(master.address())));
    assertThat(client.incr("stalls")).isEqualTo(2);
    assertThat(Stage.knows(client.topology(), master)).isTrue();
  }

  @ParameterizedTest(name = "unreachableAfter: {0}")
  @ValueSource(strings = {"3s", "off"})
  void aMasterThatIsKilledDuringABackgroundSaveIsReplaced(String unreachableAfter) {
    start(2, Map.of("downAfter", "10m", "unreachableAfter", unreachableAfter));
    ProcessHandle server =
        ProcessHandle.of(Long.parseLong(master.info("server").get("process_id"))).orElseThrow();
    master.command("CONFIG", "SET", "rdb-key-save-delay", "600000000");
    await().until(() -> server.children().findAny().isEmpty());
    master.command("BGSAVE");
    List<ProcessHandle> children = server.children().toList();
    try {
      assertThat(children).hasSize(1);
      server.destroyForcibly();

      assertReplaced();
    } finally {
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private void fillAcceptQueue() throws IOException {
    while (true) {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(master.address().host(), master.port()), 500);
      } catch (SocketTimeoutException full) {
        return;
      }
    }
  }

  @Test
  void aSilentReplicaDoesNotPreventTheFailover() {
    start(4, SETTINGS);
    replicas.get(0).freeze();

    master.kill();

    assertReplaced();
  }

  /** With {@code copies}, it may alone have acknowledged writes, so the failover waits for it. */
  @Test
  @NeedsRedis7("CONFIG SET while it loads")
  void aLoadingReplicaDoesNotPreventTheFailover() {
    start(2, Map.of("downAfter", "10m", "durability", "async"));
    RedisNode loading = replicas.get(1);
    master.command("CONFIG", "SET", "rdbcompression", "no");
    client.eval("for i=1,20000 do redis.call('setrange',i,1000,'x') end");
    stage.group().awaitReplicated();
    loading.command(
        "CONFIG",
        "SET",
        "key-load-delay",
        "10000",
        "loading-process-events-interval-bytes",
        "1024");
    loading.promote();
    loading.replicaOf(master);
    await().until(() -> "1".equals(loading.info("persistence").get("loading")));

    master.kill();

    assertReplaced();
  }

  /** With {@code copies}, a restarted master is replaced regardless of that period. */
  @Test
  @NeedsRedis7("CONFIG SET while it loads")
  void aRestartedMasterMayLoadIfItsPeriodWasSetToTheDefault() {
    start(2, Map.of("downAfter", "10m", "durability", "async"));
    restartUnseenWithSlowLoading(
        Map.of("downAfter", "10m", "durability", "async", "masterRebootDownAfterPeriod", "10m"));

    await()
        .pollInterval(Duration.ofMillis(250))
        .during(Duration.ofSeconds(6))
        .until(() -> replicas.stream().allMatch(r -> r.isReplicaOf(master.address())));
  }

  @Test
  @NeedsRedis7("CONFIG SET while it loads")
  void aRestartedMasterIsReplacedWhileItLoads() {
    start(2, SETTINGS);
    restartUnseenWithSlowLoading(SETTINGS);

    assertReplaced();
  }

  /** No client runs meanwhile, so none sees the address refuse connections. */
  private void restartUnseenWithSlowLoading(Map<String, String> settings) {
    master.command("CONFIG", "SET", "rdbcompression", "no");
    client.eval("for i=1,3000 do redis.call('setrange',i,1000,'x') end");
    stage.group().awaitReplicated();
    master.command("SAVE");
    client.close();
    master.kill();
    CompletableFuture.runAsync(
        () ->
            master.start(
                "--key-load-delay", "30000", "--loading-process-events-interval-bytes", "1024"));
    await().ignoreExceptions().until(() -> "1".equals(master.info("persistence").get("loading")));
    client = stage.client(settings);
  }

  /** {@code unreachableAfter} is off, because it would replace this master too. */
  @Test
  void anExitIsRecognizedIfTheAddressVanishes() {
    assumeTrue(Partition.missing().isEmpty(), Partition::missing);
    start(2, Map.of("downAfter", "10m", "unreachableAfter", "off"));
    try (Partition partition = Partition.open()) {
      partition.around(master.address()); // The master's own packets still arrive.
      master.kill();

      assertReplaced();
    }
  }

  @Test
  void aMasterWhoseKernelIsSilentIsReplaced() {
    assumeTrue(Partition.missing().isEmpty(), Partition::missing);
    start(2, SETTINGS);
    try (Partition partition = Partition.open()) {
      master.freeze();
      partition.around(master.address());

      assertReplaced();
    }
  }

  private void assertReplaced() {
    await().until(() -> replicas.stream().anyMatch(r -> Stage.knows(client.topology(), r)));
    assertThat(client.incr("after")).isOne();
    assertThat(client.getDel("before")).isEqualTo("kept");
  }
}
