package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.config.CacheLimits;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.internal.base.jedis.UnsizedPoolConfig;
import io.github.jedisfailover.internal.base.text.Checks;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.csc.CacheConfig;

/**
 * Holds the values that the application has given for a client, without the defaults that {@link
 * ResolvedConfig} derives from them. Each setter checks its value. Not thread-safe.
 */
@NullMarked
public final class ClientDraft {
  final Map<TypedSetting<?>, Object> values = new IdentityHashMap<>();
  GenericObjectPoolConfig<Connection> poolConfig;
  RetryPolicy retry = RetryPolicy.DEFAULT;
  @Nullable CacheConfig cacheConfig;
  CacheLimits cacheLimits = CacheLimits.DEFAULT;
  @Nullable Duration commandTimeout;
  boolean hasRetryRepeats;
  boolean hasSocketTimeout; // A JedisClientConfig does not show whether its 2 s are a choice.

  private final FailoverConfig.Builder group;

  /** Creates a draft without any value. */
  public ClientDraft() {
    group = FailoverConfig.builder().nodesFound(); // The failover mode decides if nodes are needed.
    poolConfig = new UnsizedPoolConfig();
  }

  ClientDraft(ClientDraft other) {
    group = other.group.build().toBuilder();
    values.putAll(other.values);
    poolConfig = other.poolConfig;
    retry = other.retry;
    cacheConfig = other.cacheConfig;
    cacheLimits = other.cacheLimits;
    commandTimeout = other.commandTimeout;
    hasRetryRepeats = other.hasRetryRepeats;
    hasSocketTimeout = other.hasSocketTimeout;
  }

  /** Returns the builder that takes the names, the nodes and the connection settings. */
  public FailoverConfig.Builder group() {
    return group;
  }

  public <T> ClientDraft set(TypedSetting<T> setting, T value) {
    values.put(setting, setting.checked(value));
    return this;
  }

  public ClientDraft clientConfig(JedisClientConfig config) {
    group.clientConfig(config);
    return this;
  }

  JedisClientConfig clientConfig() {
    return group.build().clientConfig();
  }

  /** Sets the socket timeout of the current {@code clientConfig}, and records it as a choice. */
  public ClientDraft socketTimeout(Duration timeout) {
    replaceSocketTimeout(millis("socketTimeout", timeout));
    hasSocketTimeout = true;
    return this;
  }

  public ClientDraft connectionTimeout(Duration timeout) {
    int millis = millis("connectionTimeout", timeout);
    return clientConfig(connections().connectionTimeoutMillis(millis).build());
  }

  /** Sets the default of the call timeout and of the socket timeout. */
  public ClientDraft commandTimeout(Duration timeout) {
    millis("commandTimeout", timeout);
    if (takesCommandTimeout()) {
      replaceSocketTimeout(Protocol.DEFAULT_TIMEOUT); // It may equal the previous command timeout.
    }
    commandTimeout = timeout;
    return this;
  }

  /**
   * Returns whether the command timeout supplies the socket timeout. The value of a {@code
   * JedisClientConfig} counts as unset if it is Jedis' default or equals the command timeout.
   */
  boolean takesCommandTimeout() {
    int millis = clientConfig().getSocketTimeoutMillis();
    return !hasSocketTimeout
        && commandTimeout != null
        && (millis == Protocol.DEFAULT_TIMEOUT || millis == commandTimeout.toMillis());
  }

  void replaceSocketTimeout(int millis) {
    clientConfig(connections().socketTimeoutMillis(millis).build());
  }

  private DefaultJedisClientConfig.Builder connections() {
    return DefaultJedisClientConfig.builder().from(clientConfig());
  }

  static int millis(String setting, Duration timeout) {
    return (int)
        Checks.between(setting, timeout, Duration.ofMillis(1), Duration.ofHours(1)).toMillis();
  }

  @SuppressWarnings("unchecked") // Only an eviction policy uses the type of the objects.
  public ClientDraft poolConfig(GenericObjectPoolConfig<?> config) {
    poolConfig =
        (GenericObjectPoolConfig<Connection>) Objects.requireNonNull(config, "poolConfig").clone();
    return this;
  }

  public ClientDraft retry(RetryPolicy policy) {
    retry = Objects.requireNonNull(policy, "retry");
    return this;
  }

  public ClientDraft cacheConfig(CacheConfig cache) {
    cacheConfig = CacheConfigCheck.supported(Objects.requireNonNull(cache, "cacheConfig"));
    return this;
  }

  public ClientDraft cacheLimits(CacheLimits limits) {
    cacheLimits = Objects.requireNonNull(limits, "cacheLimits");
    return this;
  }

  /** Returns the configuration with all defaults. Later changes of this draft do not affect it. */
  public ResolvedConfig resolve() {
    return new ResolvedConfig(new ClientDraft(this));
  }
}
