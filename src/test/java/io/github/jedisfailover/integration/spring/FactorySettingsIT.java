package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.util.SafeEncoder;

/** Covers the getters, the setters and the lifecycle of the connection factory. */
@SuppressWarnings(
    "deprecation") // Existing applications call Spring's setters and Jedis' TLS methods.
@Tag("spring")
class FactorySettingsIT {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theGettersAreEnoughToConnect(boolean sslOptions, @TempDir Path directory) {
    assumeTrue(TlsAccess.missing().isEmpty(), TlsAccess.missing());
    TlsAccess tls = TlsAccess.create(directory, "ip:127.0.0.1");
    try (RedisServers servers = RedisServers.open(tls)) {
      RedisNode node = servers.start();
      node.command("ACL", "SETUSER", "shop", "on", ">secret", "~*", "&*", "+@all");
      var builder =
          RedisFailoverClient.builder()
              .nodes(node.address())
              .startTimeout(Waits.DEFAULT)
              .settings(
                  Map.of(
                      "user",
                      "shop",
                      "password",
                      "secret",
                      "database",
                      3,
                      "connectionName",
                      "orders",
                      "connectionTimeout",
                      "50s",
                      "socketTimeout",
                      "60s"));
      if (sslOptions) {
        char[] password = TlsAccess.STORE_PASSWORD.toCharArray();
        builder.clientConfig(
            DefaultJedisClientConfig.builder()
                .sslOptions(
                    SslOptions.builder()
                        .keyStoreType("PKCS12")
                        .trustStoreType("PKCS12")
                        .keystore(new File(tls.stores().get("keyStore").toString()), password)
                        .truststore(new File(tls.stores().get("trustStore").toString()), password)
                        .build())
                .build());
      } else {
        builder.settings(Map.of("tls", true)).settings(tls.stores());
      }
      try (RedisFailoverClient client = builder.build()) {
        var factories =
            Stream.of(ClientType.values())
                .map(type -> new FailoverConnectionFactory(type.of(client)))
                .toList();
        client.settings().socketTimeout(Duration.ofSeconds(70));
        factories.forEach(FactorySettingsIT::describesTheClient);
      }
    }
  }

  private static void describesTheClient(FailoverConnectionFactory factory) {
    assertThat(factory.getPassword()).isEqualTo("secret");
    assertThat(factory.getDatabase()).isEqualTo(3);
    assertThat(factory.getClientName()).isEqualTo("orders");
    assertThat(factory.getTimeout()).isEqualTo(70_000);
    assertThat(factory.isUseSsl()).isTrue();
    JedisClientConfiguration config = factory.getClientConfiguration();
    assertThat(config.getReadTimeout()).hasSeconds(70);
    assertThat(config.getConnectTimeout()).hasSeconds(50);
    assertThat(config.getSslParameters().orElseThrow().getEndpointIdentificationAlgorithm())
        .isEqualTo("HTTPS");
    var copy = new JedisConnectionFactory(factory.getStandaloneConfiguration(), config);
    copy.afterPropertiesSet();
    try (RedisConnection connection = copy.getConnection()) {
      assertThat((byte[]) connection.execute("CLIENT", SafeEncoder.encode("INFO")))
          .asString()
          .contains(" name=orders ", " db=3 ", " user=shop ");
    } finally {
      copy.destroy();
    }
  }

  @Test
  void withoutAMasterTheAddressIsTheFirstNodeAsMapped() {
    try (RedisServers servers = RedisServers.open()) {
      int port = servers.ports().any(RedisServers.LOOPBACK);
      try (RedisFailoverClient client =
          RedisFailoverClient.builder()
              .nodes("127.0.0.1:" + servers.ports().any(RedisServers.LOOPBACK))
              .addressMapper(any -> new HostAndPort(RedisServers.LOOPBACK, port))
              .startTimeout(Duration.ZERO)
              .build()) {
        var factory = new FailoverConnectionFactory(client);
        assertThat(factory.getPort()).isEqualTo(port);
        assertThat(factory.getStandaloneConfiguration())
            .isEqualTo(new RedisStandaloneConfiguration(RedisServers.LOOPBACK, port));
        assertThat(factory.getPassword()).isNull();
        assertThat(factory.isUseSsl()).isFalse();
      }
    }
  }

  @Test
  void theSettersDoNotAffectTheClientAndOnlyAStoppedFactoryRefusesCalls() {
    try (ReplicatedRedis redis = ReplicatedRedis.builder().replicas(0).start();
        LogLines log = LogLines.from(Level.WARN)) {
      var factory = new FailoverConnectionFactory(redis.client());
      factory.setHostName(RedisServers.LOOPBACK);
      factory.setPort(redis.master().port());
      factory.setPassword("for-another-client");
      factory.setDatabase(0);
      factory.setDatabase(2);
      assertThat(factory.getPassword()).isEqualTo("for-another-client");
      assertThat(log.with("setDatabase")).singleElement().asString().contains("(2)", "database 0");
      var values = new StringRedisTemplate(factory).opsForValue();
      values.increment("n");
      factory.stop();
      assertThatThrownBy(factory::getConnection).hasMessageContaining("not running");
      factory.afterPropertiesSet();
      values.increment("n");
      factory.destroy();
      assertThatThrownBy(factory::getConnection).hasMessageContaining("not running");
      assertThat(redis.master().command("GET", "n")).isEqualTo("2");
    }
  }
}
