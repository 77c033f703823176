package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.ProductionAccess;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;

/** Session resumption with an SSL bundle, against a server that requires mutual TLS. */
@NeedsRedis7("ACL rules for subcommands")
@Tag("spring")
class SslBundleSessionsIT {
  /** A resumed session keeps the creation time of its full handshake. */
  private final Set<Long> fullHandshakes = ConcurrentHashMap.newKeySet();

  private RedisServers servers;
  private RedisNode node;
  private NodeAddress address;
  private SslBundle bundle;
  private DefaultSslBundleRegistry registry;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    ProductionAccess access = ProductionAccess.create(directory);
    servers = RedisServers.open(access);
    node = servers.start();
    address = new NodeAddress("localhost", node.port());
    String files = "file:" + access.secret().directory();
    bundle =
        SslBundle.of(
            new PemSslStoreBundle(
                PemSslStoreDetails.forCertificate(files + "/tls.crt")
                    .withPrivateKey(files + "/tls.key"),
                PemSslStoreDetails.forCertificate(files + "/ca.crt")));
    registry = new DefaultSslBundleRegistry("redis", bundle);
  }

  @AfterEach
  void stop() {
    if (servers != null) {
      servers.close();
    }
  }

  @SuppressWarnings("deprecation") // SslOptions takes no socket factory.
  private JedisClientConfig config(SslBundles bundles) {
    return DefaultJedisClientConfig.builder()
        .user("app")
        .password("app-secret")
        .timeoutMillis((int) Waits.DEFAULT.toMillis())
        .ssl(true)
        .sslSocketFactory(SslBundleSockets.of(bundle, bundles))
        .hostnameVerifier(
            (host, session) -> {
              fullHandshakes.add(session.getCreationTime());
              return true;
            })
        .build();
  }

  private void connectThreeTimes(JedisClientConfig config) {
    try (BriefTalks talks = new BriefTalks(config)) {
      for (int i = 0; i < 3; i++) {
        talks.ask(address, Connection::ping);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void eachVersionOfTheBundleNeedsOneFullHandshake(String protocol) {
    node.command("CONFIG", "SET", "tls-protocols", protocol);
    JedisClientConfig config = config(registry);
    connectThreeTimes(config);
    assertThat(fullHandshakes).hasSize(1);
    registry.updateBundle("redis", bundle);
    connectThreeTimes(config);
    assertThat(fullHandshakes).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"TLSv1.2, true", "TLSv1.3, true", "TLSv1.3, false"})
  void noConnectionFailsWithoutTheServersSessionCache(String protocol, boolean registered) {
    node.command("CONFIG", "SET", "tls-protocols", protocol, "tls-session-caching", "no");
    connectThreeTimes(config(registered ? registry : null));
    assertThat(fullHandshakes).hasSize(3);
  }

  @Test
  void aCallNeedsNoRetryAfterTheServersSessionCacheIsDisabled() {
    node.command("CONFIG", "SET", "min-replicas-to-write", "0");
    JedisClientConfig config = config(registry);
    try (RedisFailoverClient client =
            RedisFailoverClient.builder()
                .nodes(address)
                .clientConfig(config)
                .startTimeout(Waits.DEFAULT)
                .callTimeout(Waits.DEFAULT)
                .settings(Map.of("retry.maxAttempts", "1"))
                .build();
        BriefTalks talks = new BriefTalks(config)) {
      node.command("CONFIG", "SET", "tls-session-caching", "no");
      talks.ask(address, Connection::ping); // Receives a ticket that the server will reject.
      assertThat(client.incr("key")).isOne();
    }
  }
}
