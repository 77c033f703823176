package io.github.jedisfailover.matrix;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testing.ReplicatedRedisBuilder;
import io.github.jedisfailover.testsupport.TlsAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.authentication.core.SimpleToken;
import redis.clients.authentication.core.TokenAuthConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.authentication.AuthXManager;

/**
 * Uses {@code asPool()} with TLS and with each kind of authentication, in each protocol and across
 * a switchover. {@link MatrixIT} repeats this with the older Jedis versions.
 */
class PoolConnectionsIT {
  private static final String USER = "shop";
  private static final String USER_PASSWORD = "shop-secret";

  @Test
  void worksOverTls(@TempDir Path directory) throws Exception {
    String missing = TlsAccess.missing();
    assumeTrue(missing.isEmpty(), missing);
    TlsAccess tls = TlsAccess.create(directory, "ip:127.0.0.1");
    try (ReplicatedRedis redis = group().access(tls).start()) {
      useAcrossASwitchover(redis, "default", tls::client);
    }
  }

  @Test
  void worksWithAPassword() throws Exception {
    try (ReplicatedRedis redis = group().password("secret").start()) {
      useAcrossASwitchover(
          redis, "default", () -> DefaultJedisClientConfig.builder().password("secret"));
    }
  }

  @Test
  void worksWithAnAclUser() throws Exception {
    try (ReplicatedRedis redis = startWithUser()) {
      useAcrossASwitchover(
          redis, USER, () -> DefaultJedisClientConfig.builder().user(USER).password(USER_PASSWORD));
    }
  }

  @Test
  void worksWithTokensThatAreRenewed() throws Exception {
    try (ReplicatedRedis redis = startWithUser()) {
      useAcrossASwitchover(
          redis, USER, () -> DefaultJedisClientConfig.builder().authXManager(tokens()));
    }
  }

  /**
   * No node fails in these tests. On a busy machine, TLS handshakes can exceed the test kit's
   * {@code downAfter} of 1 s, and the monitors would then replace the new master.
   */
  private static ReplicatedRedisBuilder group() {
    return ReplicatedRedis.builder().downAfter(Duration.ofSeconds(30));
  }

  private static ReplicatedRedis startWithUser() {
    ReplicatedRedis redis = group().password("secret").start();
    String[] rules = {"SETUSER", USER, "on", ">" + USER_PASSWORD, "~*", "&*", "+@all"};
    redis.nodes().forEach(node -> node.command("ACL", rules));
    return redis;
  }

  private static AuthXManager tokens() {
    return new AuthXManager(
        TokenAuthConfig.builder()
            .expirationRefreshRatio(0.5f)
            .lowerRefreshBoundMillis(10)
            .tokenRequestExecTimeoutInMs(60_000)
            .identityProviderConfig(() -> PoolConnectionsIT::token)
            .build());
  }

  private static SimpleToken token() {
    long now = System.currentTimeMillis();
    return new SimpleToken(USER, USER_PASSWORD, now + 400, now, Map.of());
  }

  private static void useAcrossASwitchover(
      ReplicatedRedis redis, String user, Supplier<DefaultJedisClientConfig.Builder> login)
      throws Exception {
    List<PoolApplication> applications = new ArrayList<>();
    try {
      applications.add(new PoolApplication(redis, "unset", login.get()));
      for (RedisProtocol protocol : List.of(RedisProtocol.RESP2, RedisProtocol.RESP3)) {
        applications.add(
            new PoolApplication(redis, protocol.name(), login.get().protocol(protocol)));
      }
      for (PoolApplication application : applications) {
        application.useEachKindOfCall(user);
        application.beginWaiting();
      }

      redis.switchover();

      for (PoolApplication application : applications) {
        application.endWaiting();
        application.useEachKindOfCall(user);
      }
    } finally {
      applications.forEach(PoolApplication::close);
    }
  }
}
