package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisProtocol;

/** Applications authenticate on a borrowed connection, as {@code JedisPool} allows. */
class PoolAuthenticationIT {
  private static final String PASSWORD = "secret";

  @Test
  void aPoolWithoutCredentialsDoesNotStartAndNamesTheCause() {
    try (RedisServers servers = RedisServers.open(Access.password(PASSWORD))) {
      JedisFailoverPool.Builder builder =
          JedisFailoverPool.builder().nodes(servers.start().address());

      assertThatThrownBy(builder::build).hasMessageContaining("password");
    }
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
