package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.config.ReadFrom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLParameters;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.util.StringUtils;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisProtocol;

/**
 * What {@code spring.data.redis} says of connections and pool; the settings of {@code
 * jedis-failover} come on top of it. Read by name, since Boot moves the class of these properties.
 */
final class SpringDataDefaults {
  private static final String PREFIX = "spring.data.redis.";
  private static final String DEFAULT_USER = "default";

  private final Binder properties;
  private final SpringDataDetails details;
  private final BootTimeout timeout;

  /**
   * @param details user, password, database and SSL, also out of an URL or a container
   */
  SpringDataDefaults(Binder properties, SpringDataDetails details) {
    this.properties = properties;
    this.details = details;
    this.timeout = BootTimeout.in(properties);
  }

  private <T> void ifSet(String name, Class<T> type, Consumer<T> taker) {
    properties.bind(PREFIX + name, type).ifBound(taker);
  }

  private static void ifText(String text, Consumer<String> taker) {
    if (StringUtils.hasText(text)) {
      taker.accept(text);
    }
  }

  /**
   * @param login whether user and password are known to Spring Data, and not to somebody else
   */
  JedisClientConfig connections(boolean login) {
    return connections(login, sslBundle());
  }

  /** Returns the address of the service connection, if there is one. */
  Optional<HostAndPort> serviceAddress() {
    return details.source() == SpringDataDetails.Source.SERVICE_CONNECTION
        ? Optional.ofNullable(details.address())
        : Optional.empty();
  }

  /** Ignores the scheme of Boot's URL, which describes another server. */
  JedisClientConfig serviceConnections() {
    return connections(true, details.tls());
  }

  private JedisClientConfig connections(boolean login, SslBundle bundle) {
    // Spring Data converts what RESP2 replies with.
    DefaultJedisClientConfig.Builder config =
        DefaultJedisClientConfig.builder().protocol(RedisProtocol.RESP2);
    if (login) {
      // Both may be empty: in redis://:secret@host, and in ${REDIS_PASSWORD:} without the variable.
      ifText(details.username(), config::user);
      ifText(details.password(), config::password);
    }
    if (details.database() == null) {
      ifSet("database", Integer.class, config::database);
    } else {
      config.database(details.database());
    }
    if (timeout.compatibility() == Compatibility.JEDIS) {
      ifSet("timeout", Duration.class, t -> config.socketTimeoutMillis((int) t.toMillis()));
    }
    ifSet(
        "connect-timeout", Duration.class, t -> config.connectionTimeoutMillis((int) t.toMillis()));
    ifSet("client-name", String.class, name -> ifText(name, config::clientName));
    if (bundle != null) {
      tls(config, bundle);
    }
    return config.build();
  }

  /** {@code null}: no TLS. Boot's details do not know that an URL asks for it. */
  private SslBundle sslBundle() {
    String url = properties.bind(PREFIX + "url", String.class).orElse("");
    return details.tls() == null && url.startsWith("rediss:")
        ? SslBundle.systemDefault()
        : details.tls();
  }

  private void tls(DefaultJedisClientConfig.Builder config, SslBundle bundle) {
    SslOptions options = bundle.getOptions();
    SSLParameters parameters = new SSLParameters(options.getCiphers());
    parameters.setProtocols(options.getEnabledProtocols());
    if (properties.bind(PREFIX + "ssl.verify-hostname", Boolean.class).orElse(true)) {
      // Parameters of one's own switch Jedis' check of the host name off.
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
    }
    config
        .ssl(true)
        .sslSocketFactory(SslBundleSockets.of(bundle, details.bundles()))
        .sslParameters(parameters);
  }

  /** Returns a builder with Boot's properties, which the settings and customizers can override. */
  RedisFailover.Builder builder(JedisClientConfig connections, Map<String, Object> settings) {
    RedisFailover.Builder builder =
        RedisFailover.builder()
            .clientConfig(withDefaultUser(connections, settings.containsKey("password")))
            .poolConfig(new BootPool(properties).config());
    if (timeout.compatibility() == Compatibility.LETTUCE) {
      return builder.commandTimeout(timeout.commandTimeout(settings)).readFrom(ReadFrom.MASTER);
    }
    // Any other value is evidently explicit, and may be outside the setter's range, as 0 is.
    if (connections.getSocketTimeoutMillis() == Protocol.DEFAULT_TIMEOUT) {
      ifSet("timeout", Duration.class, builder::socketTimeout);
    }
    return builder;
  }

  /**
   * Lettuce authenticates as this user, which accepts any password on a server that has none. The
   * form of {@code AUTH} without a user fails there.
   *
   * @param hasPassword whether a setting supplies a password for this login
   */
  JedisClientConfig withDefaultUser(JedisClientConfig login, boolean hasPassword) {
    boolean needed =
        timeout.compatibility() == Compatibility.LETTUCE
            && login.getUser() == null
            && (hasPassword || login.getPassword() != null);
    if (!needed) {
      return login;
    }
    return DefaultJedisClientConfig.builder()
        .from(login)
        .credentialsProvider(null)
        .user(DEFAULT_USER)
        .password(login.getPassword())
        .build();
  }

  /** Does the same for the monitor's own password. */
  Map<String, Object> withDefaultMonitorUser(Map<String, Object> settings) {
    Map<String, Object> all = new LinkedHashMap<>(settings);
    if (timeout.compatibility() == Compatibility.LETTUCE && all.containsKey("monitorPassword")) {
      all.putIfAbsent("monitorUser", DEFAULT_USER);
    }
    return all;
  }
}
