package io.github.jedisfailover.config;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Settings that belong together, each with its price. A preset sets what its text names and nothing
 * else; for the embedded monitors it is set on {@link MonitorConfig.Builder} too, with the same
 * value in all JVMs of the group.
 */
public enum Preset {
  /**
   * Back within about two seconds. Monitors: {@code downAfter} 1 s, {@code failoverTimeout} 10 s.
   * Client: {@code callTimeout} 5 s, connection time-out 500 ms, socket time-out 1 s, back-off 2 to
   * 50 ms.
   *
   * <p>The price: a pause of the master of one second (a long script, a fork on a busy host, a
   * short cut of the network) is taken for its death, and each failover can lose the writes that
   * were not copied yet. A command that runs longer than one second fails.
   */
  FAST_FAILOVER(
      client ->
          client
              .callTimeout(Duration.ofSeconds(5))
              .socketTimeouts(Duration.ofMillis(500), Duration.ofSeconds(1))
              .backoff(Duration.ofMillis(2), Duration.ofMillis(50)),
      monitor -> monitor.downAfter(Duration.ofSeconds(1)).failoverTimeout(Duration.ofSeconds(10))),

  /**
   * No failover without need, no stale read. Monitors: {@code downAfter} 30 s, {@code
   * failoverTimeout} 180 s, {@code parallelSyncs} 1. Client: reads from the master alone, {@code
   * callTimeout} 60 s, which a failover fits into.
   *
   * <p>The price: when the master freezes or its host is gone, calls wait for more than half a
   * minute and the callers' threads with them; replicas carry no load.
   */
  CONSERVATIVE(
      client -> client.readFrom(ReadFrom.MASTER).callTimeout(Duration.ofSeconds(60)),
      monitor ->
          monitor
              .downAfter(Duration.ofSeconds(30))
              .failoverTimeout(Duration.ofSeconds(180))
              .parallelSyncs(1)),

  /**
   * Replicas carry the reads. Monitors: {@code downAfter} 5 s, {@code failoverTimeout} 60 s, {@code
   * parallelSyncs} 1, so that after a failover one replica at a time copies the data and the others
   * serve. Client: reads from replicas, from the master if there is none; 64 connections per node.
   *
   * <p>The price: a read may miss recent writes of other programs, and the caller's own only with
   * {@link Consistency#EVENTUAL}; each node holds up to 64 connections per client.
   */
  READ_HEAVY(
      client -> client.readFrom(ReadFrom.REPLICA_PREFERRED).connectionsPerNode(64),
      monitor ->
          monitor
              .downAfter(Duration.ofSeconds(5))
              .failoverTimeout(Duration.ofSeconds(60))
              .parallelSyncs(1)),

  /**
   * Node election and multiplexing, which need only the nodes to be a complete configuration.
   * Monitors: {@link ElectionMode#NODES} with an {@code unreachableAfter} of 3 s. Client: {@link
   * SharedConnections#ALL}, a {@code sharedWriteLimit} of 200, and a pool of 32 connections per
   * node. Up to 64 blocking commands, subscriptions and bound objects per node do not count towards
   * that size, unless the application sets it. A {@code JedisFailoverPool} cannot multiplex, and
   * gets a pool of 200.
   *
   * <p>These values are defaults. An individual setting takes precedence whether it is set before
   * or after the preset, and a {@code poolConfig} keeps all its sizes. If another failover mode is
   * configured, the preset sets only the client's values.
   *
   * <p>A network partition of 3 s causes a failover, which can lose {@link Durability#ASYNC}
   * writes. If the master crashes under full load, up to 200 multiplexed writes have an unknown
   * outcome, so prefer {@link #RECOMMENDED}, which retries them. The page <em>Configuration</em> of
   * the manual lists all costs.
   */
  STANDARD(client -> {}, MonitorConfig.Builder::preferNodeElection), // FailoverConfig has the rest.

  /**
   * The recommended settings, which need only the nodes to be a complete configuration. This preset
   * selects {@link #STANDARD}, and adds {@link FailoverConfig.Builder#retryWrites retryWrites}, a
   * {@code callTimeout} of 15 s, and a {@link MonitorConfig.Builder#hungAfter hungAfter} of 10 s
   * unless {@code downAfter} is set. A {@link Durability#REPLICATED} write waits up to 10 s for its
   * replicas, and so outlasts the detection of a lost host. Its values are defaults in the same
   * way.
   *
   * <p>Writes are no longer retried once a master has refused them with {@code NOREPLICAS} for 10
   * s. In Spring, a degraded group leaves the application's overall health {@code UP}, and a
   * blocking stream read returns nothing if no master serves it in time.
   *
   * <p>A stall of the master of more than 10 s causes a failover, which can lose {@link
   * Durability#ASYNC} writes. Later releases may change the values, with an upgrade note.
   */
  RECOMMENDED(client -> client.preset(STANDARD), MonitorConfig.Builder::preferRecommended);

  private final Consumer<FailoverConfig.Builder> client;
  private final Consumer<MonitorConfig.Builder> monitor;

  Preset(Consumer<FailoverConfig.Builder> client, Consumer<MonitorConfig.Builder> monitor) {
    this.client = client;
    this.monitor = monitor;
  }

  void apply(FailoverConfig.Builder builder) {
    client.accept(builder);
  }

  void apply(MonitorConfig.Builder builder) {
    monitor.accept(builder);
  }
}
