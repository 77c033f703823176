package io.github.jedisfailover.internal.client;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.jedis.JedisFeatures;
import io.github.jedisfailover.internal.runtime.MonotonicClock;
import io.github.jedisfailover.internal.source.LastWords;
import io.github.jedisfailover.topology.NodeAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.authentication.AuthXManager;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The RESP version, settled once for the command objects and for every connection.
 *
 * <p>Jedis decides it twice when left to itself: the command objects ask one connection when they
 * are made and assume RESP2 if that fails, each later connection negotiates anew. When the two
 * differ, replies are parsed with the wrong decoder.
 *
 * @param commands for what builds commands and reads replies: names the protocol always
 * @param connections for sockets: RESP2 that was not asked for by the user needs no handshake, so
 *     servers without {@code HELLO} work too
 * @param spentMillis how much of {@code startTimeout} the negotiation has used: half at most
 */
record SettledProtocol(
    JedisClientConfig commands, JedisClientConfig connections, long spentMillis) {
  private static final int SHORTEST_ATTEMPT_MILLIS = 250;
  private static final Logger log = LoggerFactory.getLogger(SettledProtocol.class);

  static SettledProtocol of(FailoverConfig config, MonotonicClock clock) {
    JedisClientConfig asked = config.clientConfig();
    if (asked.getRedisProtocol() != null) {
      return new SettledProtocol(asked, asked, 0);
    }
    long start = clock.millis();
    long limit = (config.startTimeout().toMillis() + 1) / 2;
    RedisProtocol spoken =
        JedisFeatures.asksForProtocol(asked) ? learn(config, limit, clock) : RedisProtocol.RESP2;
    JedisClientConfig commands =
        DefaultJedisClientConfig.builder().from(asked).protocol(spoken).build();
    return new SettledProtocol(
        commands,
        spoken == RedisProtocol.RESP3 ? commands : withoutHandshake(asked),
        Math.min(clock.millis() - start, config.startTimeout().toMillis() / 2));
  }

  private static JedisClientConfig withoutHandshake(JedisClientConfig asked) {
    DefaultJedisClientConfig.Builder copy = DefaultJedisClientConfig.builder().from(asked);
    JedisFeatures.withoutHandshake(copy);
    return copy.build();
  }

  /** What the first node that answers speaks; RESP2, which all speak, if none does in time. */
  private static RedisProtocol learn(
      FailoverConfig config, long limitMillis, MonotonicClock clock) {
    AuthXManager tokens = config.clientConfig().getAuthXManager();
    if (tokens != null) {
      tokens.start(); // a connection made by hand does not wait for the first token
    }
    long deadline = clock.millis() + limitMillis;
    JedisClientConfig limited = limited(config, limitMillis);
    boolean tlsMissing = false;
    for (NodeAddress node : config.nodes()) {
      if (clock.millis() >= deadline) {
        break;
      }
      if (tlsMissing && LastWords.lacksTls(node, limited)) {
        continue; // Its handshake would time out too.
      }
      HostAndPort target = new HostAndPort(node.host(), node.port());
      try (Connection connection = new Connection(target, limited)) {
        RedisProtocol spoken = connection.getRedisProtocol();
        return spoken == null ? RedisProtocol.RESP2 : spoken;
      } catch (JedisException e) {
        log.debug("[{}] protocol negotiation with {} failed", config.clientName(), node, e);
        tlsMissing = LastWords.lacksTls(node, limited);
      }
    }
    log.info(
        "[{}] using RESP2 because the protocol could not be negotiated with any node",
        config.clientName());
    return RedisProtocol.RESP2;
  }

  /** Gives each node a share of the time, so that one that hangs does not use all of it. */
  private static JedisClientConfig limited(FailoverConfig config, long limitMillis) {
    JedisClientConfig asked = config.clientConfig();
    long share = limitMillis / Math.max(1, config.nodes().size());
    int most = (int) Math.max(SHORTEST_ATTEMPT_MILLIS, share);
    return DefaultJedisClientConfig.builder()
        .from(asked)
        .connectionTimeoutMillis(atMost(most, asked.getConnectionTimeoutMillis()))
        .socketTimeoutMillis(atMost(most, asked.getSocketTimeoutMillis()))
        .build();
  }

  private static int atMost(int most, int configured) {
    return configured == 0 ? most : Math.min(most, configured);
  }
}
