package io.github.jedisfailover;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.config.Preset;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import io.github.jedisfailover.internal.base.jedis.UnsizedPoolConfig;
import io.github.jedisfailover.internal.client.ClientRuntime;
import io.github.jedisfailover.internal.client.JedisPoolSettings;
import io.github.jedisfailover.internal.client.execution.adapter.JedisLoans;
import io.github.jedisfailover.internal.client.execution.adapter.JedisObjects;
import io.github.jedisfailover.topology.TopologyView;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.commons.pool2.DestroyMode;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.JedisPoolConfig;

/**
 * A {@code JedisPool} whose objects are connected to the current master, for code with fields of
 * type {@code JedisPool} or {@code Pool<Jedis>}, and for what used to be a {@code
 * JedisSentinelPool}:
 *
 * <pre>{@code
 * JedisPool pool = JedisFailoverPool.builder()
 *     .nodes("10.0.0.1:6379", "10.0.0.2:6379", "10.0.0.3:6379")
 *     .preset(Preset.RECOMMENDED)
 *     .build();
 * try (Jedis jedis = pool.getResource()) {
 *   jedis.set("order:1", "paid");
 * }
 * }</pre>
 *
 * <p><b>Borrowing.</b> {@code getResource()} waits at most the pool's {@code maxWait}, or the call
 * time-out (10 s unless set) if that is not set: for a free object, and through a failover for the
 * next master. Those that wait are served in the order in which they came: whoever comes next may
 * take an object first, but no more than three in four once somebody has waited for 20 ms. An
 * object whose node is no longer what the pool is for is closed and never lent.
 *
 * <p><b>At a switch</b> objects on loan are cut: the command under way, or the next one, throws a
 * {@code JedisConnectionException}, and what was sent and not answered may have been applied. The
 * caller gives the object back and borrows again; nothing is repeated on its behalf. Giving back a
 * broken object never throws and never connects; until its turn to be borrowed or evicted comes it
 * counts as idle.
 *
 * <p><b>Login.</b> {@code jedis.auth(..)} counts for the one who borrowed: the connection is closed
 * when it comes back, as is one that has subscribed. So is the next one's new, and a login that all
 * share is better given to the pool. A pool without one hears from monitors or Sentinels which node
 * is the master, or takes the only node for it.
 *
 * <p><b>Role.</b> A {@code Jedis} is one connection, so all its commands go to one node. {@code
 * readFrom(ReadFrom.REPLICA)} makes a pool of replicas; they answer writes with {@code READONLY}.
 *
 * <p>Thread-safe; the objects are not.
 */
public class JedisFailoverPool extends JedisPool {
  private static final Logger log = LoggerFactory.getLogger(JedisFailoverPool.class);

  private final ClientRuntime runtime;
  private final JedisObjects objects;
  private final JedisLoans loans;

  /**
   * A pool of the master with Jedis' defaults.
   *
   * @param masterName name of the master group, the same in all JVMs
   * @param nodes {@code host:port} of 1 to 100 nodes; any of them may be the master
   * @param monitor how the master is found
   * @throws IllegalArgumentException naming the setting, the rule and the value
   * @throws io.github.jedisfailover.exceptions.MasterUnavailableException if no master was found
   *     within 10 s; names the nodes that were asked
   */
  public JedisFailoverPool(String masterName, Set<String> nodes, MonitorConfig monitor) {
    this(masterName, nodes, new JedisPoolConfig(), monitor);
  }

  /**
   * As {@link #JedisFailoverPool(String, Set, MonitorConfig)}.
   *
   * @param masterName name of the master group, the same in all JVMs
   * @param nodes {@code host:port} of 1 to 100 nodes; any of them may be the master
   * @param poolConfig sizes and limits, copied
   * @param monitor how the master is found
   */
  public JedisFailoverPool(
      String masterName,
      Set<String> nodes,
      GenericObjectPoolConfig<Jedis> poolConfig,
      MonitorConfig monitor) {
    this(settings(masterName, nodes, poolConfig, monitor));
  }

  /**
   * As {@link #JedisFailoverPool(String, Set, MonitorConfig)}.
   *
   * @param masterName name of the master group, the same in all JVMs
   * @param nodes {@code host:port} of 1 to 100 nodes; any of them may be the master
   * @param poolConfig sizes and limits, copied
   * @param timeout of connecting and of a reply, in milliseconds, 0 for none
   * @param user name of the ACL user, {@code null} for the default user
   * @param password its password, {@code null} for none
   * @param database index of the database
   * @param monitor how the master is found
   */
  public JedisFailoverPool(
      String masterName,
      Set<String> nodes,
      GenericObjectPoolConfig<Jedis> poolConfig,
      int timeout,
      String user,
      String password,
      int database,
      MonitorConfig monitor) {
    this(
        settings(masterName, nodes, poolConfig, monitor)
            .clientConfig(
                DefaultJedisClientConfig.builder()
                    .timeoutMillis(timeout)
                    .user(user)
                    .password(password)
                    .database(database)
                    .build()));
  }

  /**
   * As {@link #JedisFailoverPool(String, Set, MonitorConfig)}.
   *
   * @param masterName name of the master group, the same in all JVMs
   * @param nodes 1 to 100 nodes; any of them may be the master
   * @param poolConfig sizes and limits, copied
   * @param clientConfig credentials, TLS, time-outs, protocol, database
   * @param monitor how the master is found
   */
  public JedisFailoverPool(
      String masterName,
      Set<HostAndPort> nodes,
      GenericObjectPoolConfig<Jedis> poolConfig,
      JedisClientConfig clientConfig,
      MonitorConfig monitor) {
    this(
        settings(
                masterName,
                nodes.stream().map(HostAndPort::toString).collect(Collectors.toSet()),
                poolConfig,
                monitor)
            .clientConfig(clientConfig));
  }

  /** What a constructor was given. */
  private static Builder settings(
      String masterName,
      Set<String> nodes,
      GenericObjectPoolConfig<Jedis> poolConfig,
      MonitorConfig monitor) {
    return builder()
        .masterName(masterName)
        .nodes(nodes.stream().sorted().toArray(String[]::new))
        .poolConfig(poolConfig)
        .monitor(monitor);
  }

  private JedisFailoverPool(Builder settings) {
    this(settings, new JedisObjects());
  }

  private JedisFailoverPool(Builder settings, JedisObjects objects) {
    super(settings.jedisPool(settings.jedisPool), objects);
    this.objects = objects;
    try {
      runtime = settings.start();
    } catch (RuntimeException e) {
      super.close();
      throw e;
    }
    List<String> ignored = settings.ignoredByJedisPool();
    if (!ignored.isEmpty()) {
      log.warn(
          "[{}] JedisFailoverPool ignores {}. Use poolConfig(..), or set preset to recommended",
          runtime.observation().figures().client(),
          String.join(", ", ignored));
    }
    objects.open(runtime.context(), runtime.calls());
    runtime.calls().include(this::getNumActive);
    Consumer<Jedis> giveBack = super::returnObject;
    loans =
        new JedisLoans(
            runtime.context(),
            this,
            maxWait -> objects.lent(super.borrowObject(maxWait), giveBack));
  }

  /** Creates the unusable instance behind a CDI proxy. Applications do not call this. */
  protected JedisFailoverPool() {
    super(withoutMBean(), new JedisObjects());
    runtime = null;
    objects = null;
    loans = null;
  }

  private static GenericObjectPoolConfig<Jedis> withoutMBean() {
    GenericObjectPoolConfig<Jedis> config = new GenericObjectPoolConfig<>();
    config.setJmxEnabled(false);
    return config;
  }

  /**
   * A builder with the defaults.
   *
   * @return the builder
   */
  public static Builder builder() {
    JedisVersion.check();
    return new Builder();
  }

  /**
   * The address of the master; also in a pool of replicas.
   *
   * @return the address, or {@code null} while there is no master
   */
  public HostAndPort getCurrentHostMaster() {
    return topology()
        .current()
        .master()
        .map(node -> new HostAndPort(node.address().host(), node.address().port()))
        .orElse(null);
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
   * What is known of the nodes.
   *
   * @return the view, which stays up to date
   */
  public TopologyView topology() {
    return runtime.topology();
  }

  /**
   * As {@code getResource()}, with another limit of waiting; the object has to be given back with
   * {@link #returnResource}, since its {@code close()} does not know the pool.
   *
   * @param maxWait longest wait; negative for the call time-out
   * @return a connected object
   * @throws io.github.jedisfailover.exceptions.MasterUnavailableException if there was no master,
   *     or it could not be connected to, in time; names the group, the time and the attempts
   * @throws io.github.jedisfailover.exceptions.ReplicaUnavailableException the same for {@code
   *     ReadFrom.REPLICA}
   * @throws redis.clients.jedis.exceptions.JedisException if all objects are in use (its cause is a
   *     {@code NoSuchElementException}), the pool is closed, or the thread was interrupted, whose
   *     flag stays set
   */
  @Override
  public Jedis borrowObject(Duration maxWait) {
    return loans.borrow(maxWait);
  }

  /**
   * Gives an object back; never throws on account of its connection.
   *
   * @param resource a borrowed object; {@code null} is ignored
   */
  @Override
  public void returnResource(Jedis resource) {
    if (resource != null) {
      objects.settle(resource);
      giveBack(resource);
    }
  }

  /**
   * Gives an object back whose connection is not to be used any more. Unlike Jedis' own pool it
   * connects no new one in this thread.
   *
   * @param resource a borrowed object; {@code null} is ignored
   */
  @Override
  public void returnBrokenResource(Jedis resource) {
    if (resource != null) {
      objects.beginInvalidation(resource);
      objects.discard(resource);
      giveBack(resource);
    }
  }

  /** The caller's result or failure stands. */
  private void giveBack(Jedis resource) {
    try {
      returnObject(resource);
    } catch (RuntimeException e) {
      String client = runtime.observation().figures().client();
      log.warn("[{}] cannot return a Jedis instance to the pool", client, e);
    }
  }

  @Override
  public void returnObject(Jedis resource) {
    boolean lent = objects.isBack(resource);
    try {
      super.returnObject(resource);
    } finally {
      if (lent) {
        loans.isBack();
        objects.announceReturn(resource);
      }
    }
  }

  @Override
  public void invalidateObject(Jedis resource, DestroyMode mode) throws Exception {
    objects.beginInvalidation(resource);
    boolean lent = objects.isBack(resource);
    try {
      super.invalidateObject(resource, mode);
    } finally {
      if (lent) {
        loans.isBack();
      }
    }
  }

  /**
   * How many callers wait, for a free object or for a node to connect to.
   *
   * @return their number at about this moment
   */
  @Override
  public int getNumWaiters() {
    return super.getNumWaiters() + (loans == null ? 0 : loans.waiting()); // JMX asks early
  }

  /** Ends all threads and connections; waiting callers fail at once. Later calls do nothing. */
  @Override
  public void close() {
    loans.close();
    runtime.close();
    super.close();
  }

  /** Collects the settings and starts the pool. Not thread-safe. */
  public static final class Builder extends FailoverBuilder<Builder> {
    private GenericObjectPoolConfig<Jedis> jedisPool =
        JedisPoolSettings.copyOf(new UnsizedPoolConfig());

    private Builder() {
      readFrom(ReadFrom.MASTER);
      warmConnections(0);
      clientConfig(DefaultJedisClientConfig.builder().build());
    }

    /**
     * How to connect: credentials, TLS, time-outs, database, protocol; default Jedis' own defaults,
     * with RESP2 as in a {@code JedisPool}.
     *
     * @param clientConfig Jedis' configuration
     * @return this builder
     */
    @Override
    public Builder clientConfig(JedisClientConfig clientConfig) {
      return super.clientConfig(JedisPoolSettings.negotiated(clientConfig));
    }

    @Override
    boolean retriesCalls() {
      return false;
    }

    @Override
    FailoverConfig connecting(FailoverConfig group) {
      if (group.cacheConfig().isPresent()) {
        throw new IllegalArgumentException(
            "cache.enabled must be false for a JedisFailoverPool, because a Jedis object sends each command over its own connection. Use RedisFailoverClient for client-side caching");
      }
      return JedisPoolSettings.withLateLogin(
          group.hasPreset(Preset.STANDARD)
              ? JedisPoolSettings.withoutMultiplexing(group, jedisPool(jedisPool))
              : group);
    }

    /**
     * Sizes and limits of the pool over all nodes, and how long {@code getResource()} waits ({@code
     * maxWait}); default {@code JedisPoolConfig}. Its sizes take precedence over the 200 of {@link
     * Preset#STANDARD}, even if they are the defaults.
     *
     * @param poolConfig Commons Pool's configuration, copied
     * @return this builder
     */
    @Override
    public Builder poolConfig(GenericObjectPoolConfig<?> poolConfig) {
      jedisPool = JedisPoolSettings.copyOf(Objects.requireNonNull(poolConfig, "poolConfig"));
      return this;
    }

    /**
     * Starts everything and waits for the master, at most the start timeout, or six times as long
     * in a JVM that lacks CPU. If a step fails, whatever was started is closed again. The builder
     * stays as it was.
     *
     * @return the running pool
     * @throws IllegalArgumentException if settings are missing or exclude each other
     * @throws io.github.jedisfailover.exceptions.MasterUnavailableException if no master was found
     *     in time; names the nodes that were asked
     */
    public JedisFailoverPool build() {
      return new JedisFailoverPool(this);
    }
  }
}
