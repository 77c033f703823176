package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.topology.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPoolConfig;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisAccessControlException;

/** Applications authenticate on a borrowed connection, as {@code JedisPool} allows. */
class PoolAuthenticationIT {
  private static final String PASSWORD = "secret";

  @Test
  @SuppressWarnings("deprecation") // Such applications use JedisPoolConfig.
  void eachBorrowerMustAuthenticate() {
    try (RedisServers servers = RedisServers.open(Access.password(PASSWORD))) {
      RedisNode only = servers.start();
      JedisPoolConfig tested = new JedisPoolConfig();
      tested.setTestOnBorrow(true);
      tested.setTestOnReturn(true);
      try (JedisFailoverPool pool =
          JedisFailoverPool.builder()
              .nodes(only.address())
              .staticNodes()
              .poolConfig(tested)
              .build()) {
        for (int i = 1; i <= 3; i++) {
          try (Jedis jedis = pool.getResource()) {
            assertThatThrownBy(() -> jedis.get("n"))
                .isInstanceOf(JedisAccessControlException.class)
                .hasMessageStartingWith("NOAUTH");
            assertThat(jedis.auth(PASSWORD)).isEqualTo("OK");
            assertThat(jedis.incr("n")).isEqualTo(i);
          }
        }
        Jedis idle = pool.getResource();
        idle.close();
        try (Jedis same = pool.getResource()) {
          assertThat(same).as("nobody has logged in").isSameAs(idle);
        }
      }
    }
  }

  /** The monitors have credentials. The pool has none and gets the topology from the monitors. */
  @Test
  void aPoolWithoutCredentialsFindsTheNewMasterAfterAFailover() {
    try (ReplicatedRedis redis = ReplicatedRedis.builder().password(PASSWORD).start();
        JedisFailoverPool pool =
            JedisFailoverPool.builder()
                .nodes(redis.group().addresses())
                .sentinels(redis.monitorAddresses().toArray(NodeAddress[]::new))
                .build()) {
      assertThat(increment(pool)).isEqualTo(1);
      redis.group().awaitReplicated();
      redis.killMaster();
      await().ignoreExceptions().until(() -> increment(pool) >= 2);
    }
  }

  private static long increment(JedisFailoverPool pool) {
    return pool.withResourceGet(
        jedis -> {
          jedis.auth(PASSWORD);
          return jedis.incr("n");
        });
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void theNextBorrowerIsAuthenticatedAsTheConfiguredUser(RedisProtocol protocol) {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode only = servers.start();
      only.command("ACL", "SETUSER", "shop", "on", ">" + PASSWORD, "~*", "+@all");
      only.command("ACL", "SETUSER", "boss", "on", ">" + PASSWORD, "~*", "+@all");
      try (JedisFailoverPool pool =
          JedisFailoverPool.builder()
              .nodes(only.address())
              .staticNodes()
              .clientConfig(
                  DefaultJedisClientConfig.builder()
                      .protocol(protocol)
                      .user("shop")
                      .password(PASSWORD)
                      .build())
              .build()) {
        for (int i = 0; i < 3; i++) {
          try (Jedis jedis = pool.getResource()) {
            assertThat(jedis.aclWhoAmI()).isEqualTo("shop");
            jedis.auth("boss", PASSWORD);
            assertThat(jedis.aclWhoAmI()).isEqualTo("boss");
          }
        }
      }
    }
  }
}
