package io.github.jedisfailover.acceptance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;

/**
 * The user that people give to an application: all but the dangerous commands, as ROLE and INFO.
 */
class LimitedUserIT {
  private static final DefaultJedisClientConfig SHOP =
      DefaultJedisClientConfig.builder().user("shop").password("secret").build();

  private static void admit(ReplicatedRedis redis) {
    for (RedisNode node : redis.nodes()) {
      node.command("ACL", "SETUSER", "shop", "on", ">secret", "~*", "&*", "+@all", "-@dangerous");
    }
  }

  @Test
  void itFollowsTheMonitorsAndReadsFromReplicas() {
    try (ReplicatedRedis redis = ReplicatedRedis.start()) {
      admit(redis);
      try (RedisFailoverClient client = redis.clientBuilder().clientConfig(SHOP).build()) {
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

  /** Nobody tells whether a replica has a copy. */
  @Test
  void withoutMonitorsTheMasterServesItsReads() {
    try (ReplicatedRedis redis = ReplicatedRedis.start()) {
      admit(redis);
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
