package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** With {@code copies}, the new master crashes before all replicas have synchronized with it. */
class CrashAfterSwitchoverIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(45);

  @ParameterizedTest
  @EnumSource(ElectionMode.class)
  void writesResumeWithoutAnOperator(ElectionMode mode) {
    try (ReplicatedRedis redis = start(mode, 2);
        RedisFailoverClient client = client(redis)) {
      RedisNode target = redis.replicas().get(0);
      RedisNode other = redis.replicas().get(1);
      client.mset("count", "1", "deleted", "x", "expired", "x");
      client.del("deleted");
      client.pexpire("expired", 1);
      redis.awaitAllWell();
      target.command("ACL", "SETUSER", "default", "-psync", "-sync");

      switchOver(client, target);
      await()
          .ignoreExceptionsInstanceOf(JedisConnectionException.class)
          .untilAsserted(
              () ->
                  assertThat(other.info("replication"))
                      .containsEntry("master_port", String.valueOf(target.port())));
      target.kill();
      redis.awaitMasterOtherThan(target);

      assertThat(client.incr("count")).isEqualTo(2);
      assertThat(client.exists("deleted", "expired")).isZero();
    }
  }

  @Test
  void aWriteSurvivesThatOnlyAReplicaOfTheTargetHasAcknowledged() {
    try (ReplicatedRedis redis = start(ElectionMode.VOTERS, 3);
        RedisFailoverClient client = client(redis)) {
      // The leader reconfigures one replica at a time, in this order.
      List<RedisNode> replicas =
          redis.replicas().stream().sorted(Comparator.comparing(RedisNode::address)).toList();
      RedisNode target = replicas.get(0);
      RedisNode chained = replicas.get(2);
      client.set("before", "1");
      redis.awaitAllWell();
      redis.nodes().forEach(node -> node.command("CONFIG", "SET", "masterauth", "wrong"));
      chained.replicaOf(target);
      client.del("before");

      switchOver(client, target);
      chained.command("CONFIG", "SET", "masterauth", "");
      client.set("acknowledged", "1");
      target.kill();

      List<RedisNode> others = redis.nodes().stream().filter(RedisNode::isAlive).toList();
      await("a promotion, or the report that none is safe")
          .ignoreExceptionsInstanceOf(JedisConnectionException.class)
          .until(() -> !masters(others).isEmpty() || waitsFor(client, chained));
      assertThat(masters(others)).isSubsetOf(chained);
      assertThat(chained.command("GET", "acknowledged")).isEqualTo("1");
    }
  }

  private static List<RedisNode> masters(List<RedisNode> nodes) {
    return nodes.stream().filter(node -> node.role().equals("master")).toList();
  }

  /** A switchover aborts if the target does not catch up within a second. */
  private static void switchOver(RedisFailoverClient client, RedisNode target) {
    await()
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .ignoreExceptionsInstanceOf(SwitchoverFailedException.class)
        .untilAsserted(() -> client.switchover(target.address()));
  }

  private static boolean waitsFor(RedisFailoverClient client, RedisNode node) {
    return Pattern.compile("because acknowledged writes may exist only on [^\\]]*:" + node.port())
        .matcher(client.health().toString())
        .find();
  }

  private static ReplicatedRedis start(ElectionMode mode, int replicas) {
    return ReplicatedRedis.builder()
        .election(mode)
        .replicas(replicas)
        .copies(1)
        .downAfter(Duration.ofSeconds(5))
        .start();
  }

  private static RedisFailoverClient client(ReplicatedRedis redis) {
    return redis
        .clientBuilder()
        .durability(Durability.REPLICATED)
        .callTimeout(TIMEOUT)
        .copyTimeout(Duration.ofSeconds(20))
        .build();
  }
}
