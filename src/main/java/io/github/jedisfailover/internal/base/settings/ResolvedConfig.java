package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.config.CacheLimits;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.internal.base.jedis.UnsizedPoolConfig;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.csc.CacheConfig;

/**
 * Holds the values with which a client runs, after all precedence rules and defaults. Immutable and
 * thread-safe, provided that callers copy {@link #poolConfig()} before they change it.
 */
@NullMarked
public final class ResolvedConfig {
  private static final Duration LONGEST_FAIL_FAST_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration SHORT_COPY_TIMEOUT = Duration.ofSeconds(1);

  private final ClientDraft given;
  private final Map<TypedSetting<?>, Object> values;
  private final FailoverConfig group;
  private final GenericObjectPoolConfig<Connection> poolConfig;
  private final boolean takesCommandTimeout;
  private final boolean consistencyGiven;
  private final Consistency consistency;

  ResolvedConfig(ClientDraft given) {
    this.given = given;
    values = new IdentityHashMap<>(given.values);
    takesCommandTimeout = given.takesCommandTimeout();
    ClientDraft timed = new ClientDraft(given);
    if (given.commandTimeout != null) {
      values.putIfAbsent(ClientSettings.CALL_TIMEOUT, given.commandTimeout);
      if (takesCommandTimeout) {
        timed.replaceSocketTimeout((int) given.commandTimeout.toMillis());
      }
    }
    consistencyGiven = isGiven(ClientSettings.CONSISTENCY);
    consistency =
        consistencyGiven ? get(ClientSettings.CONSISTENCY) : defaultConsistency(readFrom());
    values.put(ClientSettings.CONSISTENCY, consistency);
    if (consistency == Consistency.STRONG && durability() == Durability.ASYNC) {
      throw new IllegalArgumentException(
          "consistency 'strong' cannot be combined with durability 'async', because no replica need have such a write. Remove one of the two settings");
    }
    group = timed.group().build();
    poolConfig = UnsizedPoolConfig.sized(given.poolConfig, PoolSettings.DEFAULT_SIZE);
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  /** Returns the configuration that results from one more change of the given values. */
  public ResolvedConfig with(Consumer<ClientDraft> change) {
    ClientDraft draft = new ClientDraft(given);
    change.accept(draft);
    return draft.resolve();
  }

  @SuppressWarnings("unchecked") // ClientDraft.set accepts only the setting's own type.
  public <T> T get(TypedSetting<T> setting) {
    Object value = values.get(setting);
    return value == null ? setting.defaultValue() : (T) value;
  }

  private boolean isGiven(TypedSetting<?> setting) {
    return given.values.containsKey(setting);
  }

  /** Returns the part that monitors and topology sources need. */
  public FailoverConfig group() {
    return group;
  }

  public String clientName() {
    return group.clientName();
  }

  public String masterName() {
    return group.masterName();
  }

  public List<NodeAddress> nodes() {
    return group.nodes();
  }

  public JedisClientConfig clientConfig() {
    return group.clientConfig();
  }

  public GenericObjectPoolConfig<Connection> poolConfig() {
    return poolConfig;
  }

  public ReadFrom readFrom() {
    return get(ClientSettings.READ_FROM);
  }

  public Consistency consistency() {
    return consistency;
  }

  /** Returns the consistency of a view's policy. Only a choice between the roles can be strong. */
  public Consistency consistencyOf(ReadFrom policy) {
    Consistency own = consistencyGiven ? consistency : defaultConsistency(policy);
    boolean compares =
        policy.allowsMaster()
            && policy.allowsReplica()
            && policy.maxLag().isEmpty()
            && policy.maxLagBytes().isEmpty();
    return own == Consistency.STRONG && !compares ? Consistency.FOLLOWING : own;
  }

  /** An application that has asked for speed does not wait for a second node by default. */
  private Consistency defaultConsistency(ReadFrom policy) {
    return durability() == Durability.ASYNC || policy.prefersNearNodes()
        ? Consistency.FOLLOWING
        : ClientSettings.CONSISTENCY.defaultValue();
  }

  public Durability durability() {
    return get(ClientSettings.DURABILITY);
  }

  /** Returns whether the application has set the durability itself. */
  public boolean hasDurability() {
    return isGiven(ClientSettings.DURABILITY);
  }

  public boolean subscribeByReadFrom() {
    return get(ClientSettings.SUBSCRIBE_BY_READ_FROM);
  }

  public boolean touchKeys() {
    return get(ClientSettings.TOUCH_KEYS);
  }

  public RetryPolicy retry() {
    return given.retry;
  }

  /**
   * Returns whether a Spring connection that imitates Lettuce retries a blocking pop whose reply
   * was lost. It does so unless the application has chosen the classes of retried commands.
   */
  public boolean continuesSpringPops() {
    return !given.hasRetryRepeats && retry().repeats().equals(RetryPolicy.DEFAULT.repeats());
  }

  public boolean retryWrites() {
    return get(ClientSettings.RETRY_WRITES);
  }

  public String retryWritesKeyPrefix() {
    return get(ClientSettings.RETRY_WRITES_KEY_PREFIX);
  }

  /**
   * Returns whether every sent write waits for its reply beyond the socket timeout, until {@link
   * #callTimeout()} or a change of the master. That needs {@link #retryWrites()} and an unset
   * socket timeout. A write that a new master could receive again waits that long in any case.
   */
  public boolean writesOutlastSocketTimeout() {
    return retryWrites()
        && !given.hasSocketTimeout
        && !takesCommandTimeout
        && clientConfig().getSocketTimeoutMillis() == Protocol.DEFAULT_TIMEOUT;
  }

  public Duration callTimeout() {
    return get(ClientSettings.CALL_TIMEOUT);
  }

  /** Returns the deadline of a call that fails fast, which only an explicit value can raise. */
  public Duration failFastTimeout() {
    return isGiven(ClientSettings.CALL_TIMEOUT)
        ? callTimeout()
        : shorter(callTimeout(), LONGEST_FAIL_FAST_TIMEOUT);
  }

  /**
   * Returns how long connection checks and calls that fail fast wait for a reply if the command
   * timeout has raised the socket timeout, and otherwise 0.
   */
  public int checkTimeoutMillis() {
    boolean raised =
        takesCommandTimeout && clientConfig().getSocketTimeoutMillis() > Protocol.DEFAULT_TIMEOUT;
    return raised ? Protocol.DEFAULT_TIMEOUT : 0;
  }

  public Duration startTimeout() {
    return get(ClientSettings.START_TIMEOUT);
  }

  public int warmConnections() {
    return get(ClientSettings.WARM_CONNECTIONS);
  }

  public Duration warmTimeout() {
    return get(ClientSettings.WARM_TIMEOUT);
  }

  /** Returns the limit of a write's wait for replicas, if the application has set one. */
  public Optional<Duration> copyTimeout() {
    return isGiven(ClientSettings.COPY_TIMEOUT)
        ? Optional.of(get(ClientSettings.COPY_TIMEOUT))
        : Optional.empty();
  }

  /** Returns how long a write that fails fast waits for its replicas. */
  public Duration shortCopyTimeout() {
    return copyTimeout().orElse(SHORT_COPY_TIMEOUT);
  }

  public SharedConnections sharedConnections() {
    return get(ClientSettings.SHARED_CONNECTIONS);
  }

  public int sharedWriteLimit() {
    return get(ClientSettings.SHARED_WRITE_LIMIT);
  }

  /** Returns an empty value if client-side caching is off. */
  public Optional<CacheConfig> cacheConfig() {
    return Optional.ofNullable(given.cacheConfig);
  }

  public CacheLimits cacheLimits() {
    return given.cacheLimits;
  }
}
