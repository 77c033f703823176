package io.github.jedisfailover.acceptance.reads;

import static io.github.jedisfailover.acceptance.reads.AvoidanceStage.awaitReplicas;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.ServingJvm;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.params.SetParams;

/**
 * Reads avoid no healthy replica. Each test ends with a real stall, which shows that it would have
 * noticed an avoided one.
 */
@Tag("alone")
@Tag("client")
class HealthyReplicasIT {
  /** It is longer than the 5 s of a stall, together with the delay of the verdict. */
  private static final Duration WATCH = Duration.ofSeconds(7);

  private static final String VALUE = "v".repeat(4_000);

  private final AvoidanceStage stage = new AvoidanceStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"NODES", "VOTERS"})
  void noneIsAvoidedWhenIdleUnderLoadInAStallOfTheMasterOrInAFailover(ElectionMode mode) {
    RedisGroup group = stage.group();
    RedisNode master = group.master();
    stage.start(mode, group, 2);
    RedisFailoverClient client = stage.clients.get(0);
    assertNoneAvoided(Duration.ofSeconds(12)); // It includes a PING of the master to its replicas.

    RedisNode next;
    try (Workload load = Workload.start("writer", 2, (thread, call) -> write(client))) {
      assertNoneAvoided(WATCH);
      master.freeze();
      assertNoneAvoided(Duration.ofSeconds(3));
      master.thaw();
      load.awaitMore(20);
      assertNoneAvoided(Duration.ofSeconds(3));

      master.kill();
      next = group.awaitMasterOtherThan(master);
      load.awaitMore(20);
      master.startAsReplicaOf(next);
      assertNoneAvoided(WATCH);
    }
    stage.clients.forEach(each -> awaitReplicas(each, 2));
    assertThat(stage.avoidances()).isEmpty();
    assertStallIsNoticed(next, master);
  }

  @Test
  void noneIsAvoidedInAStallOfTheLeader() {
    RedisGroup group = stage.group();
    List<String> nodes = group.nodes().stream().map(RedisNode::toString).toList();
    try (ServingJvm leader =
        new ServingJvm(
            ServingJvm.java(),
            LeadingApplication.class,
            nodes,
            stage.servers.scratch("leader").resolve("log"),
            line -> {})) {
      await().until(() -> leader.request("leads").equals("true"));
      RedisFailoverClient client =
          stage.electing("follower", Map.of("mayLead", false), group.addresses());
      awaitReplicas(client, 2);
      try (Workload load = Workload.start("writer", 1, (thread, call) -> write(client))) {
        load.awaitMore(20);
        leader.freeze();
        assertNoneAvoided(Duration.ofSeconds(3));
        leader.thaw();
        assertNoneAvoided(WATCH);
      }
      assertStallIsNoticed(group.master(), group.replicas().get(0));
    }
  }

  /** Writes, deletes and expires 400 KB. */
  private static void write(RedisFailoverClient client) {
    try (AbstractPipeline pipeline = client.pipelined()) {
      for (int i = 0; i < 100; i++) {
        pipeline.set(
            "key:" + ThreadLocalRandom.current().nextInt(1_000),
            VALUE,
            SetParams.setParams().px(200));
        pipeline.del("key:" + ThreadLocalRandom.current().nextInt(1_000));
      }
    }
  }

  private void assertNoneAvoided(Duration time) {
    await().during(time).untilAsserted(() -> assertThat(stage.avoidances()).isEmpty());
  }

  private void assertStallIsNoticed(RedisNode master, RedisNode replica) {
    replica.command("CLIENT", "PAUSE", "600000", "WRITE");
    master.command("SET", "token", "valid");
    await().untilAsserted(() -> assertThat(stage.avoidances()).isNotEmpty());
    assertThat(stage.avoidances()).allMatch(line -> line.contains(replica + " has applied"));
  }

  /** The only client that may lead. */
  static final class LeadingApplication {
    private LeadingApplication() {}

    public static void main(String[] nodes) throws IOException {
      try (RedisFailoverClient client =
          RedisFailoverClient.builder()
              .nodes(Stream.of(nodes).map(NodeAddress::parse).toArray(NodeAddress[]::new))
              .build()) {
        ServingJvm.serve(request -> Boolean.toString(ElectionStage.leads(client)));
      }
    }
  }
}
