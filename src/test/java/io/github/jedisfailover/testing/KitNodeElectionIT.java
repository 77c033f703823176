package io.github.jedisfailover.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.junit.WithReplicatedRedis;
import org.junit.jupiter.api.Test;

/** The test kit injects and repairs faults with node election. */
@WithReplicatedRedis(election = ElectionMode.NODES, password = "secret")
class KitNodeElectionIT {
  @Test
  void anApplicationFailsOverWithoutTheKitsClient(ReplicatedRedis redis) {
    assertThat(redis.monitors()).isEmpty();
    redis.client().close();
    try (RedisFailoverClient application =
        RedisFailoverClient.builder().uri(redis.uri() + "&callTimeout=60s").build()) {
      application.incr("visits");
      redis.awaitReplicasInSync();
      redis.awaitMasterOtherThan(redis.killMaster());
      assertThat(application.incr("visits")).isEqualTo(2);
    }
  }

  @Test
  void healsAGroupThatHasLostItsMajority(ReplicatedRedis redis, RedisFailoverClient client) {
    client.set("kept", "yes");
    redis.awaitReplicasInSync();
    redis.replicas().get(0).kill();
    redis.killMaster();

    redis.heal();

    assertThat(redis.replicas()).hasSize(2);
    assertThat(redis.master().command("GET", "kept")).isEqualTo("yes");
  }

  @Test
  void runsOneSwitchoverAfterAnother(ReplicatedRedis redis) {
    RedisNode first = redis.master();
    assertThat(redis.switchover()).isNotEqualTo(first);
    redis.awaitAllWell();
    redis.switchover(first);
    assertThat(redis.master()).isEqualTo(first);
  }
}
