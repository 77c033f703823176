package io.github.jedisfailover.acceptance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;

/**
 * The client has a typical application user, which may run everything except {@code @dangerous}
 * commands such as {@code ROLE} and {@code INFO}.
 */
class LimitedUserIT {
  private static final DefaultJedisClientConfig SHOP =
      DefaultJedisClientConfig.builder().user("shop").password("secret").build();

  private static void createUser(ReplicatedRedis redis) {
    for (RedisNode node : redis.nodes()) {
      node.command("ACL", "SETUSER", "shop", "on", ">secret", "~*", "&*", "+@all", "-@dangerous");
    }
  }

  @Test
  void aRestrictedAsyncUserReadsFromReplicasAndContinuesAfterASwitchover() {
    try (ReplicatedRedis redis = ReplicatedRedis.start()) {
      createUser(redis);
      try (RedisFailoverClient client =
          redis.clientBuilder().clientConfig(SHOP).durability(Durability.ASYNC).build()) {
        client.set("key", "value");
        await()
            .until(
                () -> {
                  assertThat(client.get("key")).isEqualTo("value");
                  return redis.replicas().stream().mapToLong(n -> n.calls("get")).sum() > 0;
                });
        redis.switchover();
        client.set("key", "other");
        assertThat(client.get("key")).isEqualTo("other");
      }
    }
  }

  /** The client cannot find out whether a replica has completed its initial sync. */
  @Test
  void aRestrictedUserReadsItsWriteWithoutMonitors() {
    try (ReplicatedRedis redis = ReplicatedRedis.start()) {
      createUser(redis);
      try (RedisFailoverClient client =
          RedisFailoverClient.builder()
              .nodes(redis.group().addresses())
              .staticNodes()
              .clientConfig(SHOP)
              .build()) {
        client.set("key", "value");
        assertThat(client.get("key")).isEqualTo("value");
      }
    }
  }
}
