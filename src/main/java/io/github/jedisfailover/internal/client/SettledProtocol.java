package io.github.jedisfailover.internal.client;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.jedis.JedisFeatures;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.discovery.startup.StartupChecks;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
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
 * @param spentMillis how much of {@code startTimeout} counts as used
 */
record SettledProtocol(
    JedisClientConfig commands, JedisClientConfig connections, long spentMillis) {
  private static final int FIRST_ATTEMPT_MILLIS = 500;

  /** This much of {@code startTimeout} is left for finding the master in any case. */
  private static final int RESERVE_MILLIS = 1_000;

  private static final Logger log = LoggerFactory.getLogger(SettledProtocol.class);

  static SettledProtocol of(FailoverConfig config, MonotonicClock clock) {
    JedisClientConfig asked = config.clientConfig();
    if (asked.getRedisProtocol() != null) {
      return new SettledProtocol(asked, asked, 0);
    }
    long start = clock.millis();
    long timeout = config.startTimeout().toMillis();
    RedisProtocol spoken =
        JedisFeatures.asksForProtocol(asked) ? learn(config, clock) : RedisProtocol.RESP2;
    JedisClientConfig commands =
        DefaultJedisClientConfig.builder().from(asked).protocol(spoken).build();
    return new SettledProtocol(
        commands,
        spoken == RedisProtocol.RESP3 ? commands : withoutHandshake(asked),
        Math.min(clock.millis() - start, timeout - Math.min(timeout / 2, RESERVE_MILLIS)));
  }

  private static JedisClientConfig withoutHandshake(JedisClientConfig asked) {
    DefaultJedisClientConfig.Builder copy = DefaultJedisClientConfig.builder().from(asked);
    JedisFeatures.withoutHandshake(copy);
    return copy.build();
  }

  /**
   * What the first node that answers speaks; RESP2, which all speak, if none does in time. Each
   * node first gets a short attempt, because a TLS handshake with a plaintext port only times out.
   */
  private static RedisProtocol learn(FailoverConfig config, MonotonicClock clock) {
    AuthXManager tokens = config.clientConfig().getAuthXManager();
    if (tokens != null) {
      tokens.start(); // a connection made by hand does not wait for the first token
    }
    long deadline = clock.millis() + config.startTimeout().toMillis();
    List<NodeAddress> nodes = new ArrayList<>(config.nodes());
    int firstAttempts = nodes.size();
    boolean tlsMissing = false;
    for (int i = 0; i < nodes.size() && clock.millis() < deadline; i++) {
      NodeAddress node = nodes.get(i);
      long limit =
          i < firstAttempts ? FIRST_ATTEMPT_MILLIS : Math.max(1, deadline - clock.millis());
      JedisClientConfig limited = limited(config.clientConfig(), (int) limit);
      if (tlsMissing && StartupChecks.lacksTls(node, limited)) {
        continue; // Its handshake would time out too.
      }
      long start = clock.millis();
      try (Connection connection =
          new Connection(new HostAndPort(node.host(), node.port()), limited)) {
        RedisProtocol spoken = connection.getRedisProtocol();
        return spoken == null ? RedisProtocol.RESP2 : spoken;
      } catch (JedisException e) {
        log.debug("[{}] protocol negotiation with {} failed", config.clientName(), node, e);
        boolean slow = clock.millis() - start >= FIRST_ATTEMPT_MILLIS / 2;
        tlsMissing = StartupChecks.lacksTls(node, limited);
        if (slow && !tlsMissing && i < firstAttempts) {
          nodes.add(node);
        }
      }
    }
    log.info(
        "[{}] using RESP2 because the protocol could not be negotiated with any node",
        config.clientName());
    return RedisProtocol.RESP2;
  }

  private static JedisClientConfig limited(JedisClientConfig asked, int most) {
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
