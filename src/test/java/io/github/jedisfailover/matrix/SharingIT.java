package io.github.jedisfailover.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.TlsAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.authentication.core.SimpleToken;
import redis.clients.authentication.core.TokenAuthConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.authentication.AuthXManager;

/** Checks that multiplexed connections support the TLS, RESP3 and tokens of each Jedis release. */
class SharingIT {
  private final SharedCounts counts = new SharedCounts();

  private RedisFailoverClient client(RedisNode node, DefaultJedisClientConfig.Builder config) {
    RedisFailoverClient client =
        RedisFailoverClient.builder()
            .nodes(node.address())
            .staticNodes()
            .clientConfig(config.clientName("sharing").build())
            .metrics(counts)
            .build();
    counts.repeatUntilShared(() -> client.set("k", "v"));
    return client;
  }

  private void assertEachHasItsOwnReply(RedisFailoverClient client) {
    long before = counts.shared();
    try (Workload load =
        Workload.start(
            "own",
            8,
            (thread, turn) -> {
              double score = thread * 1e6 + turn;
              client.zadd("scores", score, "m" + thread);
              if (client.zscore("scores", "m" + thread) != score) {
                throw new IllegalStateException("the reply of another");
              }
            })) {
      await().atMost(Duration.ofSeconds(60)).until(() -> counts.shared() > before + 500);
      assertThat(load.failures()).isEmpty();
      assertThat(load.unknown()).isZero();
    }
  }

  @Test
  void eachCallerGetsItsOwnReplyOverTlsWithResp2(@TempDir Path directory) {
    assumeTrue(TlsAccess.missing().isEmpty(), TlsAccess.missing());
    try (RedisServers servers = RedisServers.open(TlsAccess.create(directory, "ip:127.0.0.1"));
        RedisFailoverClient client =
            client(servers.start(), servers.access().client().protocol(RedisProtocol.RESP2))) {
      assertEachHasItsOwnReply(client);
    }
  }

  @Test
  void eachCallerGetsItsOwnReplyBetweenResp3Pushes() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start();
      try (RedisFailoverClient client =
              client(node, DefaultJedisClientConfig.builder().protocol(RedisProtocol.RESP3));
          Jedis tracker = new Jedis(node.address().host(), node.port())) {
        counts.repeatUntilShared(() -> client.strlen("k"));
        String id =
            tracker
                .clientList()
                .lines()
                .filter(line -> line.contains(" cmd=strlen "))
                .map(line -> line.replaceFirst("id=(\\d+) .*", "$1"))
                .max(Comparator.comparingLong(Long::parseLong))
                .orElseThrow();
        tracker.sendCommand(Protocol.Command.CLIENT, "TRACKING", "ON", "REDIRECT", id, "BCAST");

        assertEachHasItsOwnReply(client);
      }
    }
  }

  /** The renewed token has a different user, so CLIENT LIST shows which token a connection uses. */
  @Test
  void aSharedConnectionUsesTheRenewedToken() {
    AtomicReference<String> user = new AtomicReference<>("first");
    AuthXManager tokens =
        new AuthXManager(
            TokenAuthConfig.builder()
                .expirationRefreshRatio(0.5f)
                .lowerRefreshBoundMillis(10)
                .tokenRequestExecTimeoutInMs(10_000)
                .identityProviderConfig(() -> () -> token(user.get()))
                .build());
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start();
      Stream.of("first", "second")
          .forEach(name -> node.command("ACL", "SETUSER", name, "on", ">secret", "~*", "+@all"));
      try (RedisFailoverClient client =
          client(node, DefaultJedisClientConfig.builder().authXManager(tokens))) {
        user.set("second");
        assertEachHasItsOwnReply(client);

        await()
            .atMost(Duration.ofSeconds(60))
            .untilAsserted(
                () -> {
                  counts.repeatUntilShared(() -> client.strlen("k"));
                  assertThat(
                          node.command("CLIENT", "LIST")
                              .toString()
                              .lines()
                              .filter(line -> line.contains(" cmd=strlen ")))
                      .isNotEmpty()
                      .allMatch(line -> line.contains("user=second"));
                });
      }
    }
  }

  private static SimpleToken token(String user) {
    long now = System.currentTimeMillis();
    return new SimpleToken(user, "secret", now + 1_000, now, Map.of());
  }
}
