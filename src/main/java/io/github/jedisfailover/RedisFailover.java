package io.github.jedisfailover;

import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import io.github.jedisfailover.internal.base.jedis.LateCast;
import io.github.jedisfailover.internal.client.ClientRuntime;
import io.github.jedisfailover.internal.client.JedisClientFactory;
import io.github.jedisfailover.topology.TopologyView;
import java.util.Objects;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.executors.CommandExecutor;
import redis.clients.jedis.providers.ConnectionProvider;

/**
 * The machinery of {@link RedisFailoverClient} as a pair for Jedis' own client, so that code with
 * fields of type {@code RedisClient} changes only the builder call:
 *
 * <pre>{@code
 * RedisFailover ha = RedisFailover.builder()
 *     .nodes("10.0.0.1:6379", "10.0.0.2:6379", "10.0.0.3:6379")
 *     .build();
 * RedisClient redis = ha.redisClient();
 * }</pre>
 *
 * <p>If you build the {@code RedisClient} yourself, pass it {@link #clientConfig()}, {@link
 * #connectionProvider()} and {@link #commandExecutor()}. Without the configuration Jedis asks a
 * connection for its protocol. Subscriptions of a {@code RedisClient} end with an exception at a
 * switch; {@link RedisFailoverClient} keeps them up. Closing the {@code RedisClient} closes this
 * object, and the other way round. Thread-safe.
 */
public class RedisFailover implements AutoCloseable {
  private final ClientRuntime runtime;
  private final FailoverSettings settings;

  private RedisFailover(ClientRuntime runtime) {
    this.runtime = runtime;
    settings = new FailoverSettings(runtime.settings());
  }

  /** Creates the unusable instance behind a CDI proxy. Applications do not call this. */
  protected RedisFailover() {
    runtime = null;
    settings = null;
  }

  /**
   * A builder with the defaults.
   *
   * @return the builder
   * @throws io.github.jedisfailover.exceptions.UnsupportedJedisException if the Jedis on the class
   *     path is older than 6.0
   */
  public static Builder builder() {
    JedisVersion.check();
    return new Builder();
  }

  /**
   * Supplies the connections of Jedis' own pipelines, transactions, subscriptions and iterations.
   * Pipelines and transactions hold no socket, run on the master, and are retried like those of
   * {@link RedisFailoverClient}. A subscription ends with a {@code JedisConnectionException} in a
   * failover.
   *
   * @return the provider; a {@code PooledConnectionProvider}
   */
  public ConnectionProvider connectionProvider() {
    return LateCast.<ConnectionProvider>to(runtime.provider());
  }

  /**
   * Routes and repeats single commands.
   *
   * @return the executor
   */
  public CommandExecutor commandExecutor() {
    return runtime.own().executor();
  }

  /**
   * An executor with another read policy over the same pools, for a further {@code RedisClient}
   * that is given the same provider and configuration. Closing it closes nothing.
   *
   * @param policy which nodes serve its reads
   * @return the executor
   */
  public CommandExecutor commandExecutor(ReadFrom policy) {
    return runtime.views().reading(Objects.requireNonNull(policy, "policy"));
  }

  /**
   * Returns the client configuration with the protocol that all connections use. If none is
   * configured, that is RESP2, or RESP3 for token-based authentication on Jedis 8.
   *
   * @return the configuration to pass to Jedis' builder
   */
  public JedisClientConfig clientConfig() {
    return runtime.clientConfig();
  }

  /**
   * A genuine {@code RedisClient} made of the three parts, for code that can change one line only.
   * It and this object are closed together. Call it once, or close only one of the clients made.
   *
   * @return the client
   */
  public RedisClient redisClient() {
    return JedisClientFactory.redisClient(runtime);
  }

  /**
   * As {@link #redisClient()}, for code with fields of another type: {@code JedisPooled}, which
   * Jedis has up to 7, or {@code RedisClient}, which it has from 7.2 on.
   *
   * @param <T> the type
   * @param type a client of Jedis' own that can be made from a {@code PooledConnectionProvider}
   * @return the client
   * @throws IllegalArgumentException if it cannot
   */
  public <T extends UnifiedJedis> T as(Class<T> type) {
    return JedisClientFactory.of(type, runtime);
  }

  /**
   * The same machinery as a client that does more than a {@code RedisClient} can: pipelines on
   * replicas, supervised subscriptions, views, sessions. It and this object are closed together.
   *
   * @return the client; each call makes another one, over the same pools
   */
  public RedisFailoverClient failoverClient() {
    return new RedisFailoverClient(runtime);
  }

  /**
   * Reports this client's health, as {@link RedisFailoverClient#health()} does.
   *
   * @return the report
   */
  public HealthReport health() {
    return runtime.observation().health();
  }

  /**
   * All that is needed to report a defect, as text of at most about 100 kB: versions, settings,
   * health, topology, pools, voters, parked calls, the last failures and events. It contains no
   * password, key or value. It checks the master as {@link #health()} does, and is thread-safe.
   *
   * @return the text, with line feeds
   */
  public String dump() {
    return runtime.observation().dump();
  }

  /**
   * Returns the client-side cache that {@link FailoverBuilder#cacheConfig} has enabled. It serves
   * every client over {@link #commandExecutor()}. A cache that is configured on Jedis' own builder
   * stays empty.
   *
   * @return the cache, or {@code null} if caching is off
   */
  public Cache getCache() {
    return runtime.cache();
  }

  /**
   * What is known of the nodes.
   *
   * @return the view, which stays up to date
   */
  public TopologyView topology() {
    return runtime.topology();
  }

  /**
   * What can be changed while this client runs.
   *
   * @return the settings in force
   */
  public FailoverSettings settings() {
    return settings;
  }

  /** Ends all threads and connections; waiting callers fail at once. Later calls do nothing. */
  @Override
  public void close() {
    runtime.close();
  }

  /** Collects the settings and starts the pair. Not thread-safe. */
  public static final class Builder extends FailoverBuilder<Builder> {
    private Builder() {}

    /**
     * Starts everything and waits for the master, at most the start timeout, or six times as long
     * in a JVM that lacks CPU. If a step fails, whatever was started is closed again. The builder
     * stays as it was.
     *
     * @return the running pair
     * @throws IllegalArgumentException if settings are missing or exclude each other
     * @throws io.github.jedisfailover.exceptions.MasterUnavailableException if no master was found
     *     in time; names the nodes that were asked
     */
    public RedisFailover build() {
      return new RedisFailover(start());
    }
  }
}
