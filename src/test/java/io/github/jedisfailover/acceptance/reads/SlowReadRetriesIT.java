package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.topology.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A read that may still run is not retried on a replica that must acknowledge writes. */
@Tag("client")
class SlowReadRetriesIT {
  private static final String STILL_RUNS = "may still be running";

  /** No monitor kills the script during a test, and only replicas serve reads. */
  private static final Map<String, String> SETTINGS =
      Map.of("socketTimeout", "500ms", "downAfter", "60s", "readFrom", "replica");

  @ParameterizedTest(name = "{0} replicas, {1} down, {2}")
  @CsvSource({
    "2, 0, , 1",
    "4, 0, , 2",
    "4, 1, , 1",
    "2, 0, durability=async, 2",
    "2, 0, durability=async copies=1, 1"
  })
  @NeedsRedis7("EVAL_RO")
  void anEndlessScriptLeavesEnoughReplicas(int replicas, int down, String options, int blocked) {
    try (ElectionStage stage = new ElectionStage(replicas)) {
      List<RedisNode> nodes = stage.group().replicas();
      nodes.forEach(SlowReadRetriesIT::reportScriptsEarly);
      RedisFailoverClient.Builder builder = stage.builder().settings(SETTINGS);
      for (String option : options == null ? new String[0] : options.split(" ")) {
        builder.settings(Map.of(option.split("=")[0], option.split("=")[1]));
      }
      try (RedisFailoverClient redis = builder.build()) {
        stage.awaitHealthy(redis);
        nodes.subList(0, down).forEach(RedisNode::kill);
        await().until(() -> fitReplicas(redis) == replicas - down);

        assertThatThrownBy(() -> endless(redis))
            .isInstanceOf(ReplicaUnavailableException.class)
            .hasMessageContaining(STILL_RUNS);

        assertThat(nodes).filteredOn(SlowReadRetriesIT::runsScript).hasSize(blocked);
        assertThat(redis.incr("n")).isOne();
      }
    }
  }

  @Test
  @NeedsRedis7("EVAL_RO")
  void theOnlyReplicaDoesNotRunASlowReadTwice() {
    String slow =
        "local t = redis.call('TIME')[1] while redis.call('TIME')[1] - t < 2 do end return 1";
    try (FaultStage stage = new FaultStage()) {
      stage.source.say(stage.master, stage.one);
      try (RedisFailoverClient redis =
          stage.client(b -> b.settings(Map.of("socketTimeout", "500ms", "readFrom", "replica")))) {
        // This source promises no copies, so writes wait for a replica only once it was reached.
        FaultStage.awaitStrongReads(redis, stage.one);

        assertThatThrownBy(() -> redis.evalReadonly(slow, List.of("key"), List.of()))
            .hasMessageContaining(STILL_RUNS);

        assertThat(redis.incr("n")).isOne();
        assertThat(stage.one.calls("eval_ro")).isOne();
      }
    }
  }

  @Test
  @NeedsRedis7("EVAL_RO")
  void aReadIsNotRetriedIfItsReplicaIsMarkedAsDownBeforeTheSocketTimeout() {
    try (FaultStage stage = new FaultStage();
        RedisFailoverClient redis = stage.client(b -> b.settings(Map.of("readFrom", "replica")))) {
      List<RedisNode> replicas = List.of(stage.one, stage.two);
      replicas.forEach(SlowReadRetriesIT::reportScriptsEarly);
      FaultStage.awaitStrongReads(redis, stage.one, stage.two);
      Future<Object> read = stage.callers.submit(() -> endless(redis));
      await().until(() -> replicas.stream().anyMatch(SlowReadRetriesIT::runsScript));
      RedisNode busy = runsScript(stage.one) ? stage.one : stage.two;
      RedisNode other = busy.equals(stage.one) ? stage.two : stage.one;
      await().during(Duration.ofMillis(600)).until(() -> !read.isDone());

      stage.source.say(stage.master, other);

      await().until(() -> read.isDone() || runsScript(other));
      assertThat(runsScript(other)).isFalse();
      assertThatThrownBy(read::get).hasMessageContaining(STILL_RUNS);
      assertThat(redis.incr("n")).isOne();
    }
  }

  @Test
  @NeedsRedis7("EVAL_RO")
  void aSlowReadReportsThatItsClientWasClosed() {
    try (FaultStage stage = new FaultStage()) {
      Future<Object> read;
      try (RedisFailoverClient redis =
          stage.client(b -> b.settings(Map.of("readFrom", "replica")))) {
        FaultStage.awaitStrongReads(redis, stage.one, stage.two);
        read = stage.callers.submit(() -> endless(redis));
        await().during(Duration.ofSeconds(1)).until(() -> !read.isDone());
      }

      assertThatThrownBy(read::get).hasMessageContaining("is closed");
    }
  }

  @Test
  void ordinaryReadsLeaveAFrozenReplicaWithoutAnError() {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisFailoverClient redis = stage.client(SETTINGS);
      stage.awaitHealthy(redis);
      RedisNode frozen = stage.group().replicas().get(0);
      RedisFailoverClient other = stage.client(SETTINGS);
      await().until(() -> fitReplicas(other) == 2);
      frozen.freeze();

      // Each client still has to discover the frozen replica. The keys spread over both replicas.
      for (int i = 0; i < 20; i++) {
        assertThat(redis.get("key" + i)).isNull();
        assertThat(other.hgetAll("hash" + i)).isEmpty();
      }
    }
  }

  private static long fitReplicas(RedisFailoverClient redis) {
    return redis.topology().current().replicas().stream().filter(NodeView::fitForReads).count();
  }

  private static Object endless(RedisFailoverClient redis) {
    return redis.evalReadonly("while true do end", List.of("key"), List.of());
  }

  private static void reportScriptsEarly(RedisNode node) {
    node.command("CONFIG", "SET", "busy-reply-threshold", "100");
  }

  private static boolean runsScript(RedisNode node) {
    return node.output().contains("Slow script detected");
  }
}
