package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.internal.base.text.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.DefaultRedisCredentialsProvider;
import redis.clients.jedis.HostAndPortMapper;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.SslVerifyMode;

/** How to connect, to the nodes and to the Sentinels, as far as it was set by name. */
final class LoginDraft {
  final List<Consumer<DefaultJedisClientConfig.Builder>> changes = new ArrayList<>();
  final StoresDraft stores = new StoresDraft("");
  String user;
  String password;
  String monitorUser;
  String monitorPassword;
  String sentinelUser;
  String sentinelPassword;
  Boolean tls;
  Boolean sentinelTls;
  SslVerifyMode verify;
  HostAndPortMapper mapper;

  /** On top of what the application configured. */
  JedisClientConfig nodes(JedisClientConfig given) {
    String secret = user != null && password == null ? fixedPassword(given) : password;
    check(secret);
    DefaultJedisClientConfig.Builder config = DefaultJedisClientConfig.builder().from(given);
    changes.forEach(c -> c.accept(config));
    login(config, given, user, secret);
    tls(config, tls);
    if (mapper != null) {
      config.hostAndPortMapper(mapper);
    }
    JedisClientConfig built = config.build();
    String name = built.getClientName();
    if (name != null && name.chars().anyMatch(c -> c <= ' ' || c > '~')) {
      throw new IllegalArgumentException(
          "The connection name (clientName in JedisClientConfig, or spring.data.redis.client-name) must be printable ASCII characters without spaces"
              + Shown.was(name));
    }
    return built;
  }

  /** On top of what the application configured for the Sentinels. */
  JedisClientConfig sentinels(JedisClientConfig given) {
    DefaultJedisClientConfig.Builder config = DefaultJedisClientConfig.builder().from(given);
    login(config, given, sentinelUser, sentinelPassword);
    tls(config, sentinelTls);
    return config.build();
  }

  /** A name that means nothing without Sentinels. */
  Optional<String> sentinelSetting() {
    if (sentinelPassword != null) {
      return Optional.of("sentinelPassword");
    }
    return Boolean.TRUE.equals(sentinelTls) ? Optional.of("sentinelTls") : Optional.empty();
  }

  /** A password alone is that of the user whom the application named. */
  private static void login(
      DefaultJedisClientConfig.Builder config,
      JedisClientConfig given,
      String user,
      String password) {
    if (password != null) {
      String who = user == null ? given.getUser() : user;
      RedisCredentials credentials = new DefaultRedisCredentials(who, password);
      config
          .user(who)
          .password(password)
          .credentialsProvider(new DefaultRedisCredentialsProvider(credentials));
    }
  }

  /** TLS that was switched on alone is that which the application configured, if it did. */
  private void tls(DefaultJedisClientConfig.Builder config, Boolean on) {
    if (on == null) {
      return;
    }
    config.ssl(on);
    if (!on) {
      config.sslOptions(null); // to have some means TLS too
    } else if (stores.isSet() || verify != null) {
      stores.applyTo(config, verify == null ? SslVerifyMode.FULL : verify);
    }
  }

  /** Returns null for rotating credentials, which a copy of their password would freeze. */
  private static String fixedPassword(JedisClientConfig given) {
    Supplier<RedisCredentials> provider = given.getCredentialsProvider();
    boolean fixed =
        provider == null || provider.getClass() == DefaultRedisCredentialsProvider.class;
    return fixed && given.getAuthXManager() == null ? given.getPassword() : null;
  }

  private void check(String nodePassword) {
    if (user != null && nodePassword == null) {
      throw new IllegalArgumentException(
          "password must be set when user is set. In a URI, write user:password@host, or"
              + " :password@host for the default user");
    }
    Needs.check("sentinelPassword", sentinelPassword, "sentinelUser", sentinelUser);
    stores.check();
    boolean on = Boolean.TRUE.equals(tls) || Boolean.TRUE.equals(sentinelTls);
    Object any = on ? Boolean.TRUE : null;
    stores.need("tls or sentinelTls", any);
    Needs.check("tls or sentinelTls", any, "tlsVerify", verify);
  }
}
