package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.DurableStage;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.MigrationTool;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.WritePromise;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tools that read the replication stream neither make a write durable nor prevent a failover. */
class StreamReadersIT {
  private static final String KEY = "n";
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  private <T extends AutoCloseable> T open(T resource) {
    resources.push(resource);
    return resource;
  }

  @AfterEach
  void close() throws Exception {
    while (!resources.isEmpty()) {
      resources.pop().close();
    }
  }

  private FaultStage stage(int copies) {
    FaultStage stage = open(new FaultStage());
    stage.source.promise = new WritePromise(copies, "");
    return stage;
  }

  /** The next write is expected to fail, and would otherwise wait until its deadline. */
  private static void shortenCopyTimeout(RedisFailoverClient client) {
    client.settings().change("copyTimeout", "1s");
  }

  @ParameterizedTest
  @EnumSource(names = {"ALL", "OFF"})
  void onlyReplicasAreCounted(SharedConnections shared) throws IOException {
    FaultStage stage = stage(2);
    RedisFailoverClient redis = open(stage.client(b -> b.sharedConnections(shared)));
    redis.durable().incr(KEY);
    open(new MigrationTool(stage.master, 0, true));
    open(new MigrationTool(stage.master, 0, true));
    stage.two.promote();
    shortenCopyTimeout(redis);
    assertThat(
            catchThrowableOfType(NotReplicatedException.class, () -> redis.durable().incr(KEY))
                .copies())
        .isEqualTo(1);
  }

  @Test
  void aWriteWaitsForTheReplicasButNotForReaders() throws Exception {
    FaultStage stage = stage(2);
    RedisFailoverClient redis =
        open(stage.client(b -> b.callTimeout(Waits.DEFAULT).copyTimeout(Waits.DEFAULT)));
    redis.durable().del(KEY);
    open(new MigrationTool(stage.master, 0, false));
    open(new MigrationTool(stage.master, 0, true)).stopAcknowledging();
    open(new MigrationTool(stage.master, 0, true));
    stage.two.freeze();
    Future<Long> write = stage.callers.submit(() -> redis.durable().incr(KEY));
    await().until(() -> "1".equals(stage.master.command("GET", KEY)));
    stage.callers.stayBlocked(write);
    resources.pop().close();
    stage.two.thaw();
    assertThat(write.get()).isEqualTo(1);
    assertThat(redis.durable().lpop("empty")).isNull();
    assertThat(redis.durable().incr(KEY)).isEqualTo(2);
  }

  @Test
  void aReaderThatReconnectsDuringAWriteIsNotCounted() throws Exception {
    FaultStage stage = stage(2);
    RedisFailoverClient redis = open(stage.client(b -> b.copyTimeout(Duration.ofSeconds(3))));
    open(new MigrationTool(stage.master, 0, true));
    redis.durable().incr(KEY);
    resources.pop().close();
    stage.two.promote();
    Future<Long> write = stage.callers.submit(() -> redis.durable().incr(KEY));
    await().until(() -> "2".equals(stage.master.command("GET", KEY)));
    open(new MigrationTool(stage.master, 0, true));
    assertThatThrownBy(write::get).hasCauseInstanceOf(NotReplicatedException.class);
  }

  @Test
  void nodeElectionIgnoresReaders() throws IOException {
    ElectionStage stage = open(new ElectionStage(2));
    NodeAddress[] names =
        stage.group().nodes().stream()
            .map(n -> new NodeAddress("localhost", n.port()))
            .toArray(NodeAddress[]::new);
    RedisFailoverClient leader =
        open(stage.builder().nodes(names).settings(Map.of("copies", 1)).build());
    RedisFailoverClient follower = stage.client(Map.of("copies", 1));
    stage.awaitHealthy(leader, follower);
    assertIgnored(stage.group(), leader, follower);
  }

  @Test
  void votersIgnoreReaders() throws IOException {
    DurableStage stage = open(new DurableStage(1));
    RedisFailoverClient observer =
        open(
            RedisFailoverClient.builder()
                .masterName(LocalMonitors.NAME)
                .nodes(stage.group().addresses())
                .monitor(stage.monitors().observer())
                .startTimeout(Waits.DEFAULT)
                .build());
    assertIgnored(stage.group(), open(stage.client("voter", Durability.ASYNC)), observer);
  }

  /**
   * No port, a closed one, a status page, and a port that accepts connections but never replies.
   */
  private List<Integer> ports() throws IOException {
    InetAddress host = InetAddress.getLoopbackAddress();
    HttpServer status = HttpServer.create(new InetSocketAddress(host, 0), 0);
    status.start();
    resources.push(() -> status.stop(0));
    return List.of(
        0, 2, status.getAddress().getPort(), open(new ServerSocket(0, 1_000, host)).getLocalPort());
  }

  private void assertIgnored(RedisGroup group, RedisFailoverClient... clients) throws IOException {
    RedisNode master = group.master();
    List<RedisNode> replicas = group.replicas();
    List<Integer> ports = ports();
    for (int port : ports) {
      open(new MigrationTool(master, port, true));
    }
    for (RedisFailoverClient client : clients) {
      await()
          .untilAsserted(
              () ->
                  assertThat(client.health().reasons())
                      .hasSameSizeAs(ports)
                      .allMatch(
                          reason -> reason.contains("reads the master's replication stream")));
      client.durable().incr(KEY);
    }
    for (RedisNode replica : replicas) {
      replica.command("CONFIG", "SET", "masterauth", "wrong");
      replica.command("CLIENT", "KILL", "TYPE", "master");
    }
    for (RedisFailoverClient client : clients) {
      shortenCopyTimeout(client);
      // The write is not even sent once the client knows that the links are down.
      assertThatThrownBy(() -> client.durable().incr(KEY))
          .isInstanceOfAny(NotReplicatedException.class, MasterUnavailableException.class);
    }
    master.kill();
    replicas.forEach(replica -> replica.command("CONFIG", "SET", "masterauth", ""));
    assertThat(group.awaitMasterOtherThan(master).command("GET", KEY)).isEqualTo("2");
  }
}
