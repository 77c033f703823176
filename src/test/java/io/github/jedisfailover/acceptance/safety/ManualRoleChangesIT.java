package io.github.jedisfailover.acceptance.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** An operator or a script changes roles directly, and the monitors adopt the change. */
class ManualRoleChangesIT {
  private static final String PORT_OF = "127.0.0.1";

  /** Sentinel's rules would take half a minute to adopt the change. */
  private static final Duration SOON = Duration.ofSeconds(15);

  @Test
  void theMonitorsAdoptAManualFailover() {
    try (ReplicatedRedis redis = ReplicatedRedis.start();
        RedisFailoverClient client = redis.clientBuilder().callTimeout(SOON).build()) {
      client.set("order", "open");
      redis.awaitReplicasInSync();
      RedisNode next = redis.replicas().get(0);
      redis.master().command("FAILOVER", "TO", PORT_OF, Integer.toString(next.port()));
      client.set("order", "paid");
      assertThat(next.command("GET", "order")).isEqualTo("paid");
      redis.awaitAllWell();
      assertThat(redis.master()).isSameAs(next);
    }
  }

  @Test
  void aReplicaPromotedWhileTheMonitorsWereStoppedKeepsItsRoleAndData() {
    try (ReplicatedRedis redis =
        ReplicatedRedis.builder().serverArguments("--appendonly", "yes").start()) {
      redis.client().set("day", "x");
      redis.awaitReplicasInSync();
      redis.client().close();
      redis.monitors().forEach(LocalVoter::stop);

      RedisNode old = redis.killMaster();
      RedisNode promoted = redis.replicas().get(0);
      RedisNode other = redis.replicas().get(1);
      promoted.promote();
      other.replicaOf(promoted);
      promoted.command("SET", "night", "x");
      redis.awaitReplicasInSync();
      old.start();
      redis.monitors().forEach(LocalVoter::start);

      redis.client().set("morning", "x");
      redis.awaitAllWell();
      assertThat(redis.master()).isSameAs(promoted);
      assertThat(redis.master().command("EXISTS", "day", "night", "morning")).isEqualTo(3L);
    }
  }
}
