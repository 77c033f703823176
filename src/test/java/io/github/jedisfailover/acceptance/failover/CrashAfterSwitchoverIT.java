package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** With {@code copies}, the new master crashes before any replica has synchronized with it. */
class CrashAfterSwitchoverIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(45);

  @ParameterizedTest
  @EnumSource(ElectionMode.class)
  void writesResumeWithoutAnOperator(ElectionMode mode) {
    try (ReplicatedRedis redis =
            ReplicatedRedis.builder()
                .election(mode)
                .copies(1)
                .downAfter(Duration.ofSeconds(5))
                .start();
        RedisFailoverClient client =
            redis
                .clientBuilder()
                .durability(Durability.REPLICATED)
                .callTimeout(TIMEOUT)
                .copyTimeout(Duration.ofSeconds(20))
                .build()) {
      RedisNode target = redis.replicas().get(0);
      RedisNode other = redis.replicas().get(1);
      client.mset("count", "1", "deleted", "x", "expired", "x");
      client.del("deleted");
      client.pexpire("expired", 1);
      redis.awaitAllWell();
      target.command("ACL", "SETUSER", "default", "-psync", "-sync");

      client.switchover(target.address());
      await()
          .atMost(TIMEOUT)
          .ignoreExceptionsInstanceOf(JedisConnectionException.class)
          .untilAsserted(
              () ->
                  assertThat(other.info("replication"))
                      .containsEntry("master_port", String.valueOf(target.port())));
      target.kill();
      redis.awaitMasterOtherThan(target);

      assertThat(client.incr("count")).isEqualTo(2);
      assertThat(client.keys("*")).containsExactly("count");
    }
  }
}
