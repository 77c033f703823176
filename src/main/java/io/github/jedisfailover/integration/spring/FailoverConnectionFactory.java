package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.FailoverView;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.internal.base.jedis.JedisOverClient;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologyView;
import java.util.Objects;
import java.util.Optional;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnection;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.util.ClassUtils;
import redis.clients.jedis.UnifiedJedis;

/**
 * Spring Data's factory over a client that survives failovers. Its connections are that client:
 * pipelines, transactions and subscriptions have its semantics. The auto-configuration makes one;
 * make another over a view of the client for what needs another policy:
 *
 * <pre>{@code
 * @Bean(defaultCandidate = false) // templates and caches keep the other one
 * @SpringSessionRedisConnectionFactory
 * RedisConnectionFactory sessions(RedisFailoverClient client) {
 *   return new FailoverConnectionFactory(client.reading(ReadFrom.MASTER).durable());
 * }
 * }</pre>
 *
 * <p>Stopping, pausing and destroying this factory does not close the client, which others use.
 * What a {@code JedisConnectionFactory} can be told about connections means nothing here; host and
 * port are the present master's. The client may speak RESP2 or RESP3: Spring Data reads the same.
 * Thread-safe.
 */
public final class FailoverConnectionFactory extends JedisConnectionFactory {
  /** Up to 4.0 a connection of Spring Data is over a {@code Jedis} object. */
  private static final boolean TAKES_CLIENT =
      ClassUtils.hasConstructor(JedisConnection.class, UnifiedJedis.class);

  private final UnifiedJedis client;

  /**
   * Makes a factory; Spring starts it.
   *
   * @param client a {@code RedisFailoverClient}, a view of one, or a {@code RedisClient} over one
   */
  public FailoverConnectionFactory(UnifiedJedis client) {
    super(new RedisStandaloneConfiguration(), JedisClientConfiguration.defaultConfiguration());
    this.client = Objects.requireNonNull(client, "client");
    if (TAKES_CLIENT) {
      setUseUnifiedJedis(false); // or its start would make a client of its own
    }
  }

  /**
   * The client as a connection; takes none of its pool before it is used.
   *
   * @throws IllegalStateException unless this factory was started, or once it is stopped
   */
  @Override
  public RedisConnection getConnection() {
    if (!isRunning()) {
      throw new IllegalStateException("The connection factory is not running. Call start() first");
    }
    UnifiedJedis used = FailFastScope.apply(client);
    JedisConnection connection =
        TAKES_CLIENT
            ? new FailoverConnection(used)
            : new JedisConnection(new JedisOverClient(used));
    connection.setConvertPipelineAndTxResults(getConvertPipelineAndTxResults());
    return connection;
  }

  /** One that prefers the master; empty if somebody has chosen who serves reads. */
  Optional<RedisConnectionFactory> forCache() {
    if (!(client instanceof RedisFailoverClient own)
        || !own.settings().readFrom().equals(ReadFrom.REPLICA_PREFERRED)) {
      return Optional.empty();
    }
    FailoverConnectionFactory cache =
        new FailoverConnectionFactory(own.reading(ReadFrom.MASTER_PREFERRED));
    cache.afterPropertiesSet();
    cache.start();
    return Optional.of(cache);
  }

  /** Of the master now; it may be another one soon. */
  @Override
  public String getHostName() {
    return master().map(NodeAddress::host).orElseGet(super::getHostName);
  }

  /** Of the master now; it may be another one soon. */
  @Override
  public int getPort() {
    return master().map(NodeAddress::port).orElseGet(super::getPort);
  }

  /**
   * Returns the client's database. Spring Session subscribes to the keyspace events of this
   * database.
   */
  @Override
  public int getDatabase() {
    if (client instanceof RedisFailoverClient own) {
      return own.database();
    }
    return client instanceof FailoverView view ? view.database() : super.getDatabase();
  }

  /** Returns a factory that reads from the master, or this one if its client has no views. */
  RedisConnectionFactory forSessions() {
    FailoverConnectionFactory sessions;
    if (client instanceof RedisFailoverClient own) {
      sessions = new FailoverConnectionFactory(own.reading(ReadFrom.MASTER));
    } else if (client instanceof FailoverView view) {
      sessions = new FailoverConnectionFactory(view.reading(ReadFrom.MASTER));
    } else {
      return this;
    }
    sessions.afterPropertiesSet();
    sessions.start();
    return sessions;
  }

  private Optional<NodeAddress> master() {
    TopologyView nodes = null;
    if (client instanceof RedisFailoverClient own) {
      nodes = own.topology();
    } else if (client instanceof FailoverView view) {
      nodes = view.topology();
    }
    return Optional.ofNullable(nodes).flatMap(n -> n.current().master()).map(NodeView::address);
  }
}
