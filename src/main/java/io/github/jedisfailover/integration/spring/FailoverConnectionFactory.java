package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.integration.spring.internal.Proxies;
import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import io.github.jedisfailover.internal.base.jedis.CommandBuilders;
import io.github.jedisfailover.internal.base.jedis.JedisOverClient;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.support.ScopeNotActiveException;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnection;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.util.ClassUtils;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.UnifiedJedis;

/**
 * Spring Data's factory over a client that survives failovers. Its connections are that client:
 * pipelines and subscriptions have its semantics. A transaction without {@code WATCH} holds no
 * connection before {@code exec()}, which is retried if certainly nothing was applied. The
 * auto-configuration makes one; make another over a view of the client for what needs another
 * policy:
 *
 * <pre>{@code
 * @Bean(defaultCandidate = false) // templates and caches keep the other one
 * @SpringSessionRedisConnectionFactory
 * RedisConnectionFactory sessions(RedisFailoverClient client) {
 *   return new FailoverConnectionFactory(client.reading(ReadFrom.MASTER).durable());
 * }
 * }</pre>
 *
 * <p>Stopping, pausing and destroying this factory does not close the client, which others use. The
 * setters for connection settings do not affect the client. The getters return the client's current
 * settings, but a connection that is opened with them follows no failover. The client may speak
 * RESP2 or RESP3: Spring Data reads the same. Thread-safe.
 */
public class FailoverConnectionFactory extends JedisConnectionFactory {
  /** Up to 4.0 a connection of Spring Data is over a {@code Jedis} object. */
  private static final boolean TAKES_CLIENT =
      ClassUtils.hasConstructor(JedisConnection.class, UnifiedJedis.class);

  private static final Logger log = LoggerFactory.getLogger(FailoverConnectionFactory.class);

  private final UnifiedJedis client;
  private final AtomicBoolean warned = new AtomicBoolean();
  private final LettuceHabits habits = new LettuceHabits();
  private volatile boolean wasStopped;
  private volatile boolean initializing;
  private volatile Compatibility compatibility = Compatibility.JEDIS;

  /**
   * Creates a factory that is ready for use, also if it is not a bean.
   *
   * @param client a {@code RedisFailoverClient}, a view of one, or a {@code RedisClient} over one.
   *     If it is a proxy, each connection uses its current target.
   */
  public FailoverConnectionFactory(UnifiedJedis client) {
    super(new RedisStandaloneConfiguration(), JedisClientConfiguration.defaultConfiguration());
    this.client = Objects.requireNonNull(client, "client");
    if (TAKES_CLIENT) {
      setUseUnifiedJedis(false); // or its start would make a client of its own
      CommandBuilders.areAccessible(); // A warning belongs to the application's start.
    }
    QueuedResults.areAccessible();
  }

  /**
   * The client as a connection; takes none of its pool before it is used.
   *
   * @throws IllegalStateException while this factory is stopped
   */
  @Override
  public RedisConnection getConnection() {
    DerivedFactory caller = DerivedFactory.caller();
    if (caller == null && wasStopped && !isRunning()) {
      throw new IllegalStateException("The connection factory is not running. Call start() first");
    }
    UnifiedJedis target = target();
    UnifiedJedis used = FailFastScope.apply(caller == null ? target : caller.view(target));
    Translation translation = Translation.of(compatibility, used);
    TranslatingConnection connection =
        TAKES_CLIENT
            ? new FailoverConnection(used, translation)
            : new JedisObjectConnection(new JedisOverClient(used), translation);
    if (translation.imitatesLettuce()) {
      connection.reportTo(habits);
    }
    if (Proxies.isDynamic(client)) {
      ClientAccess.of(target).ifPresent(connection::failSubscriptionsAfter);
    }
    connection.setConvertPipelineAndTxResults(getConvertPipelineAndTxResults());
    return connection;
  }

  /**
   * Selects the driver whose results and exception types new connections have. Timeouts and the
   * read policy belong to the client, and do not change.
   *
   * @param compatibility the driver to imitate
   */
  public void setCompatibility(Compatibility compatibility) {
    this.compatibility = Objects.requireNonNull(compatibility, "compatibility");
  }

  /**
   * Returns the driver that connections imitate.
   *
   * @return {@link Compatibility#JEDIS} by default
   */
  public Compatibility getCompatibility() {
    return compatibility;
  }

  /** Translates the exceptions of a {@code @Repository} that calls the client itself. */
  @Override
  public @Nullable DataAccessException translateExceptionIfPossible(RuntimeException failure) {
    DataAccessException translated = super.translateExceptionIfPossible(failure);
    return translated == null || translated == failure
        ? translated
        : Translation.untimed(getCompatibility()).revise(translated, false);
  }

  /** A listener container retries only after a connection failure. */
  private UnifiedJedis target() {
    try {
      return (UnifiedJedis) Proxies.target(client);
    } catch (ScopeNotActiveException e) {
      throw e;
    } catch (BeanCreationException e) {
      throw new RedisConnectionFailureException(
          "Cannot create the client: " + e.getMostSpecificCause().getMessage(), e);
    }
  }

  /** Refuses new connections until {@link #start()} is called. */
  @Override
  public void stop() {
    wasStopped = true;
    super.stop();
  }

  /** Starts this factory without creating a lazy client, whose settings Spring does not need. */
  @Override
  public void afterPropertiesSet() {
    initializing = true;
    try {
      super.afterPropertiesSet();
    } finally {
      initializing = false;
    }
  }

  /** Of the master now; it may be another one soon. */
  @Override
  public String getHostName() {
    return settings()
        .flatMap(FactorySettings::address)
        .map(HostAndPort::getHost)
        .orElseGet(super::getHostName);
  }

  /** Of the master now; it may be another one soon. */
  @Override
  public int getPort() {
    return settings()
        .flatMap(FactorySettings::address)
        .map(HostAndPort::getPort)
        .orElseGet(super::getPort);
  }

  /**
   * Returns the client's database. Spring Session subscribes to the keyspace events of this
   * database.
   */
  @Override
  public int getDatabase() {
    if (currentClient().orElse(null) instanceof RedisFailoverClient own) {
      return own.database(); // An application's test may mock this method.
    }
    return settings().map(other -> other.config().getDatabase()).orElseGet(super::getDatabase);
  }

  /**
   * Does not change the client's database, and logs a warning if that is another one.
   *
   * @deprecated Set the client's {@code database} instead.
   */
  @Deprecated
  @Override
  public void setDatabase(int index) {
    super.setDatabase(index);
    if (index != getDatabase()) {
      log.warn(
          "setDatabase({}) has no effect: the connection factory uses database {} of its client."
              + " Set jedis-failover.database, or create a second client",
          index,
          getDatabase());
    }
  }

  /**
   * Returns the client's password, unless {@code setPassword} has supplied another. The first call
   * logs a warning, because the caller probably opens its own connections.
   */
  @Override
  public String getPassword() {
    if (settings().isPresent() && !warned.getAndSet(true)) {
      log.warn(
          "{} reads the password of the Redis connection factory. Connections that it opens"
              + " itself do not follow a failover. Pass it the client instead:"
              + " see spring-checklist.md#passing-the-client in the manual",
          StackWalker.getInstance()
              .walk(
                  frames ->
                      frames
                          .skip(1)
                          .map(StackWalker.StackFrame::getClassName)
                          .filter(name -> !Proxies.isInfrastructure(name))
                          .findFirst())
              .orElse("Native code"));
    }
    String supplied = super.getPassword();
    return supplied != null
        ? supplied
        : getStandaloneConfiguration().getPassword().map(String::new).orElse(null);
  }

  /** Returns a copy of the current master's address, the database and the credentials. */
  @Override
  public RedisStandaloneConfiguration getStandaloneConfiguration() {
    return settings().map(FactorySettings::standalone).orElseGet(super::getStandaloneConfiguration);
  }

  /** Returns a copy of the client's timeouts, connection name and TLS settings. */
  @Override
  public JedisClientConfiguration getClientConfiguration() {
    return settings()
        .map(FactorySettings::clientConfiguration)
        .orElseGet(super::getClientConfiguration);
  }

  /** Returns whether the client uses TLS. */
  @Override
  public boolean isUseSsl() {
    return settings().filter(FactorySettings::usesTls).isPresent();
  }

  /** Returns the client's socket timeout in milliseconds. */
  @Override
  public int getTimeout() {
    return settings()
        .map(own -> own.config().getSocketTimeoutMillis())
        .orElseGet(super::getTimeout);
  }

  /** Returns the name of the client's connections, or {@code null} if they have none. */
  @Override
  public String getClientName() {
    return settings().map(own -> own.config().getClientName()).orElse(null);
  }

  /** Returns {@code false}, because the pools belong to the client. */
  @Override
  @SuppressWarnings("deprecation") // Spring's start() and stop() would load the TLS stores.
  public boolean getUsePool() {
    return false;
  }

  /** Returns the client as it was given, which may be a proxy. */
  UnifiedJedis given() {
    return client;
  }

  Optional<UnifiedJedis> currentClient() {
    return initializing && Proxies.isDynamic(client)
        ? Optional.empty()
        : Proxies.availableTarget(client).map(UnifiedJedis.class::cast);
  }

  private Optional<FactorySettings> settings() {
    return currentClient().flatMap(ClientAccess::of).map(FactorySettings::new);
  }
}
