package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import io.github.jedisfailover.topology.NodeView;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisPassword;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration.JedisSslClientConfigurationBuilder;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.HostAndPortMapper;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.RedisCredentialsProvider;
import redis.clients.jedis.SslOptions;

/** Describes a client's current connection settings with Spring Data's types. */
@NullMarked
@SuppressWarnings("deprecation") // Spring Data has only Jedis' older form of the TLS settings.
record FactorySettings(ClientAccess client) {
  JedisClientConfig config() {
    return client.clientConfig();
  }

  /**
   * Returns the master's address, or else the first node's. Spring's default would make callers
   * send the password to localhost.
   */
  Optional<HostAndPort> address() {
    return client
        .topology()
        .current()
        .master()
        .map(NodeView::address)
        .or(() -> client.nodes().stream().findFirst())
        .map(node -> mapped(new HostAndPort(node.host(), node.port())));
  }

  private HostAndPort mapped(HostAndPort address) {
    HostAndPortMapper mapper = config().getHostAndPortMapper();
    HostAndPort mapped = mapper == null ? null : mapper.getHostAndPort(address);
    return mapped == null ? address : mapped;
  }

  RedisStandaloneConfiguration standalone() {
    RedisStandaloneConfiguration server =
        address()
            .map(node -> new RedisStandaloneConfiguration(node.getHost(), node.getPort()))
            .orElseGet(RedisStandaloneConfiguration::new);
    JedisClientConfig config = config();
    server.setDatabase(config.getDatabase());
    Supplier<RedisCredentials> source =
        config.getAuthXManager() == null
            ? config.getCredentialsProvider()
            : config.getAuthXManager();
    if (source instanceof RedisCredentialsProvider provider) {
      try {
        provider.prepare();
        copy(provider.get(), server);
      } finally {
        provider.cleanUp();
      }
    } else {
      copy(
          source == null
              ? new DefaultRedisCredentials(config.getUser(), config.getPassword())
              : source.get(),
          server);
    }
    return server;
  }

  private static void copy(@Nullable RedisCredentials login, RedisStandaloneConfiguration server) {
    if (login != null) {
      server.setUsername(login.getUser());
      server.setPassword(RedisPassword.of(login.getPassword()));
    }
  }

  boolean usesTls() {
    return config().isSsl() || config().getSslOptions() != null;
  }

  JedisClientConfiguration clientConfiguration() {
    JedisClientConfig config = config();
    var builder =
        JedisClientConfiguration.builder()
            .connectTimeout(Duration.ofMillis(config.getConnectionTimeoutMillis()))
            .readTimeout(Duration.ofMillis(config.getSocketTimeoutMillis()));
    Optional.ofNullable(config.getClientName())
        .filter(name -> !name.isBlank())
        .ifPresent(builder::clientName);
    if (usesTls()) {
      copyTls(config, builder.useSsl());
    }
    return builder.build();
  }

  private static void copyTls(JedisClientConfig config, JedisSslClientConfigurationBuilder tls) {
    Optional.ofNullable(config.getHostnameVerifier()).ifPresent(tls::hostnameVerifier);
    SslOptions options = config.getSslOptions();
    if (options == null) {
      Optional.ofNullable(config.getSslSocketFactory()).ifPresent(tls::sslSocketFactory);
      Optional.ofNullable(config.getSslParameters()).ifPresent(tls::sslParameters);
      return;
    }
    try {
      tls.sslSocketFactory(options.createSslContext().getSocketFactory());
      Optional.ofNullable(options.getSslParameters()).ifPresent(tls::sslParameters);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("Cannot load the client's TLS stores: " + e.getMessage(), e);
    }
  }
}
