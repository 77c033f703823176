package io.github.jedisfailover.samples.dropin;

import io.github.jedisfailover.config.MonitorConfig;
import java.util.Set;
import redis.clients.jedis.JedisPoolConfig;

/**
 * The settings of an application, for either kind of client.
 *
 * @param host of the one server that a plain client knows
 * @param port of that server
 * @param sentinels {@code host:port} of Sentinels, for a plain {@code JedisSentinelPool}
 * @param nodes {@code host:port} of all servers
 * @param monitor how a failover client finds the master among them
 * @param maxTotal the maximum number of connections of a pool
 */
public record Settings(
    String host,
    int port,
    Set<String> sentinels,
    Set<String> nodes,
    MonitorConfig monitor,
    int maxTotal) {

  /** The servers as an array. */
  public String[] nodeArray() {
    return nodes.toArray(String[]::new);
  }

  /** Returns the configuration of a plain pool. */
  public JedisPoolConfig poolConfig() {
    JedisPoolConfig config = new JedisPoolConfig();
    config.setMaxTotal(maxTotal);
    config.setMaxIdle(maxTotal);
    return config;
  }
}
