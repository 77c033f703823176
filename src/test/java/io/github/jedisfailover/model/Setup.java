package io.github.jedisfailover.model;

import io.github.jedisfailover.FailoverBuilder;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisProtocol;

/**
 * The configuration of the client and the monitors in one scenario. To add a dimension, add a
 * component, draw it at the end of {@link #draw}, and apply it in {@link #configure} or a {@link
 * Deployment}.
 *
 * @param unsetDurability whether {@code durability}, {@code copies} and {@code copyTimeout} are
 *     unset
 * @param substitutes whether the programs use {@link Substitutes}, and a trial multiplexes a slow
 *     read
 * @param retriesUnknown whether the client opts in to retrying writes with an unknown outcome
 * @param retryWrites whether the client retries writes that the next master provably lacks
 * @param childJvm whether the client runs in a separate JVM, which can be paused
 */
record Setup(
    Conditions conditions,
    ClientType client,
    Durability durability,
    boolean unsetDurability,
    SharedConnections shared,
    boolean substitutes,
    Consistency consistency,
    ReadFrom readFrom,
    boolean retriesUnknown,
    boolean retryWrites,
    RedisProtocol protocol,
    Discovery discovery,
    boolean childJvm,
    int threads,
    int poolSize,
    Duration socketTimeout,
    Optional<CacheSetup> cache) {

  /** The name of the client's connections in {@code CLIENT LIST}. */
  static final String CONNECTION_NAME = "model-application";

  /** With the default backlog, each large pipeline could force a full resynchronization. */
  static final List<String> SERVER_ARGUMENTS =
      List.of(
          "--repl-backlog-size",
          "64mb",
          "--io-threads",
          System.getProperty("model.ioThreads", "1"));

  /**
   * Only with this timeout does {@code retryWrites} let a call without a marker outlast a stall.
   */
  private static final Duration DEFAULT_SOCKET_TIMEOUT = Duration.ofSeconds(2);

  /** The faults that a scenario may contain. */
  enum Conditions {
    /** There are no faults. */
    CALM,
    /** There are planned switchovers only. */
    PLANNED,
    /** There are faults, but the monitors wait too long to fail over. */
    TRANSIENT,
    /** There are faults, and the monitors fail over after one second. */
    FAILOVERS
  }

  /** The entry point of the library that the programs use. */
  enum ClientType {
    FAILOVER_CLIENT,
    JEDIS_POOL,
    REDIS_CLIENT,
    AS_POOL,
    /** The pool of a view, which has the setup's durability while its client has none. */
    VIEW_AS_POOL;

    boolean isAsPool() {
      return this == AS_POOL || this == VIEW_AS_POOL;
    }
  }

  /** How the client finds the master. */
  enum Discovery {
    EMBEDDED_VOTER,
    OBSERVER,
    SENTINEL_PROTOCOL,
    NODE_ELECTION
  }

  /** Half of the setups that multiplex use substitutes, by a separate random sequence. */
  static Setup draw(long seed, boolean nodeElection) {
    Draw draw = new Draw(seed, 0);
    Conditions conditions =
        draw.oneOf(
            Conditions.CALM,
            Conditions.PLANNED,
            Conditions.TRANSIENT,
            Conditions.TRANSIENT,
            Conditions.FAILOVERS);
    ClientType client = drawClient(seed, draw);
    Durability durability =
        draw.percent(30) ? Durability.REPLICATED : draw.oneOf(Durability.values());
    SharedConnections shared = drawShared(draw);
    boolean substitutes = shared != SharedConnections.OFF && new Draw(seed, 15).percent(50);
    Consistency consistency =
        draw.oneOf(Consistency.FOLLOWING, Consistency.MONOTONIC, Consistency.EVENTUAL);
    ReadFrom readFrom =
        draw.oneOf(
            ReadFrom.REPLICA_PREFERRED, ReadFrom.REPLICA_PREFERRED, ReadFrom.ANY, ReadFrom.MASTER);
    boolean retriesUnknown = draw.percent(25);
    RedisProtocol protocol = draw.oneOf(RedisProtocol.RESP2, RedisProtocol.RESP3);
    Discovery discovery =
        nodeElection
            ? Discovery.NODE_ELECTION
            : draw.oneOf(Discovery.EMBEDDED_VOTER, Discovery.OBSERVER, Discovery.SENTINEL_PROTOCOL);
    boolean childJvm = draw.percent(20) && hasFaults(conditions);
    int threads = draw.between(3, 6);
    Draw marking = new Draw(seed, 18);
    boolean retryWrites = marking.percent(50) && !FixedSeeds.isWithoutRetryWrites(seed);
    Duration shortTimeout =
        retryWrites && marking.percent(50) ? DEFAULT_SOCKET_TIMEOUT : Duration.ofMillis(700);
    boolean unsetDurability =
        nodeElection
            && client != ClientType.VIEW_AS_POOL
            && new Draw(seed, 50).percent(50)
            && !FixedSeeds.isWithoutRetryWrites(seed);
    boolean strong =
        consistency == Consistency.FOLLOWING
            && client != ClientType.VIEW_AS_POOL // Its client is async.
            && (unsetDurability
                || durability != Durability.ASYNC && new Draw(seed, 51).percent(50));
    return new Setup(
        conditions,
        client,
        unsetDurability ? Durability.REPLICATED : durability,
        unsetDurability,
        shared,
        substitutes,
        strong ? Consistency.STRONG : consistency,
        // This pool reads from the master by default.
        client == ClientType.JEDIS_POOL ? ReadFrom.MASTER : readFrom,
        retriesUnknown,
        retryWrites,
        protocol,
        childJvm && discovery == Discovery.EMBEDDED_VOTER ? Discovery.OBSERVER : discovery,
        childJvm,
        threads,
        // A thread needs a second connection to publish while it is subscribed.
        2 * threads + 2,
        hasFaults(conditions) ? shortTimeout : Duration.ofSeconds(10),
        Optional.empty());
  }

  private static ClientType drawClient(long seed, Draw draw) {
    if (seed >= Scenario.FIRST_AS_POOL_SEED) {
      return draw.oneOf(ClientType.AS_POOL, ClientType.AS_POOL, ClientType.VIEW_AS_POOL);
    }
    return draw.percent(25)
        ? ClientType.FAILOVER_CLIENT
        : draw.oneOf(ClientType.FAILOVER_CLIENT, ClientType.JEDIS_POOL, ClientType.REDIS_CLIENT);
  }

  static SharedConnections drawShared(Draw draw) {
    return draw.oneOf(SharedConnections.OFF, SharedConnections.ALL, SharedConnections.ALL);
  }

  /** Draws a small pool and a long socket timeout. The monitors start no failover. */
  Setup forTrials(Draw draw) {
    return new Setup(
        Conditions.CALM,
        client,
        durability,
        unsetDurability,
        shared,
        substitutes,
        consistency,
        readFrom,
        retriesUnknown,
        retryWrites,
        protocol,
        discovery,
        false,
        threads,
        draw.oneOf(1, 2, 3, 8),
        Duration.ofSeconds(draw.oneOf(10, 20, 60)),
        cache);
  }

  /** Returns the setup of a trial's client that must run each command once. */
  Setup withoutWriteRetries(int newPoolSize, Duration newSocketTimeout) {
    return new Setup(
        conditions,
        client,
        durability,
        unsetDurability,
        shared,
        substitutes,
        consistency,
        readFrom,
        false,
        retryWrites,
        protocol,
        discovery,
        childJvm,
        threads,
        newPoolSize,
        newSocketTimeout,
        cache);
  }

  /**
   * Adds a cache. {@code ReadFrom.MASTER} bypasses it, so that policy is replaced, and so is {@code
   * JedisFailoverPool}, which has no statistics of its cache.
   */
  Setup withCache(Draw draw) {
    return new Setup(
        conditions,
        client == ClientType.JEDIS_POOL ? ClientType.REDIS_CLIENT : client,
        durability,
        unsetDurability,
        shared,
        substitutes,
        consistency,
        readFrom.equals(ReadFrom.MASTER)
            ? draw.oneOf(ReadFrom.MASTER_PREFERRED, ReadFrom.REPLICA_PREFERRED)
            : readFrom,
        retriesUnknown,
        retryWrites,
        protocol,
        discovery,
        childJvm,
        threads,
        poolSize,
        socketTimeout,
        Optional.of(CacheSetup.draw(draw)));
  }

  private static boolean hasFaults(Conditions conditions) {
    return conditions == Conditions.TRANSIENT || conditions == Conditions.FAILOVERS;
  }

  boolean hasFaults() {
    return hasFaults(conditions);
  }

  /** Timeouts are short where faults should exceed them, and long where no call may fail. */
  Duration callTimeout() {
    int withFaults = DEFAULT_SOCKET_TIMEOUT.equals(socketTimeout) ? 4 : 2;
    return Duration.ofSeconds(hasFaults() ? withFaults : 20);
  }

  /** Subscribers must leave one connection of the pool free, because they also publish. */
  boolean maySubscribe(int thread) {
    return thread < poolSize - 1;
  }

  Duration downAfter() {
    return Duration.ofSeconds(conditions == Conditions.FAILOVERS ? 1 : 30);
  }

  int copies() {
    return durability == Durability.REPLICATED ? 1 : 0;
  }

  /** Returns the settings that all clients have in node election. */
  MonitorConfig election() {
    MonitorConfig.Builder builder = MonitorConfig.builder().downAfter(downAfter());
    if (!unsetDurability) {
      builder.copies(copies());
    }
    // The default of unreachableAfter would fail over during a transient fault.
    return (conditions == Conditions.TRANSIENT ? builder.withoutUnreachableAfter() : builder)
        .build();
  }

  <B extends FailoverBuilder<B>> B configure(B builder, Endpoints endpoints, CacheProbe probe) {
    GenericObjectPoolConfig<Object> pool = new GenericObjectPoolConfig<>();
    pool.setMaxTotal(poolSize);
    pool.setMaxIdle(poolSize);
    builder
        .masterName(endpoints.masterName())
        .nodes(endpoints.nodes().toArray(NodeAddress[]::new))
        .clientConfig(
            DefaultJedisClientConfig.builder()
                .clientName(CONNECTION_NAME)
                .protocol(protocol)
                .timeoutMillis((int) socketTimeout().toMillis())
                .build())
        .poolConfig(pool)
        .startTimeout(Duration.ofSeconds(60))
        .callTimeout(callTimeout())
        .consistency(consistency)
        .readFrom(readFrom)
        .sharedConnections(shared)
        .retryWrites(retryWrites);
    if (!unsetDurability) {
      builder.copyTimeout(socketTimeout()).durability(durability);
    }
    cache.ifPresent(
        c -> builder.cacheConfig(c.config()).cacheLimits(c.limits()).observeCalls(probe));
    if (retriesUnknown) {
      builder.retry(
          RetryPolicy.DEFAULT.repeating(
              SideEffect.LAST_WRITE_WINS,
              SideEffect.CHECKED,
              SideEffect.BLOCKING_POP,
              SideEffect.ACCUMULATES));
    }
    NodeAddress[] monitors = endpoints.monitors().toArray(NodeAddress[]::new);
    return switch (discovery) {
      case EMBEDDED_VOTER -> builder.monitor(endpoints.embeddedVoter().orElseThrow());
      case OBSERVER ->
          builder.monitor(MonitorConfig.builder().voters(monitors).downAfter(downAfter()).build());
      case SENTINEL_PROTOCOL -> builder.sentinels(monitors);
      case NODE_ELECTION -> builder.monitor(election());
    };
  }
}
