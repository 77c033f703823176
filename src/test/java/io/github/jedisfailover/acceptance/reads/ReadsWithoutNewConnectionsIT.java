package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testsupport.Waits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;

/** A replica serves a read that needs a new connection to the master and cannot get one. */
class ReadsWithoutNewConnectionsIT {
  /** The JVM rejects this name as unknown without a DNS query. */
  private static final String UNKNOWN_HOST = "[removed]";

  private final FaultStage stage = new FaultStage();
  private volatile boolean nameRemoved;

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void theMasterIsAtMaxclients() {
    try (RedisFailoverClient redis = client(8)) {
      writeAndOccupyTheConnection(redis);
      stage.master.command("CONFIG", "SET", "maxclients", "1");

      assertThat(redis.get("k")).isEqualTo("v");
    }
  }

  @Test
  void theMasterHangsAndItsNameNoLongerResolves() {
    try (RedisFailoverClient redis = client(1)) {
      writeAndOccupyTheConnection(redis);
      stage.master.freeze();
      nameRemoved = true;

      assertThat(redis.get("k")).isEqualTo("v");
    }
  }

  private void writeAndOccupyTheConnection(RedisFailoverClient redis) {
    redis.set("k", "v");
    stage.syncReplicas();
    stage.callers.submit(() -> redis.blpop(0, "jobs"));
    await().until(() -> stage.master.info("clients").get("blocked_clients").equals("1"));
  }

  private RedisFailoverClient client(int connections) {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(connections);
    JedisClientConfig config =
        DefaultJedisClientConfig.builder().hostAndPortMapper(this::map).build();
    return stage.client(b -> b.clientConfig(config).poolConfig(pool).callTimeout(Waits.DEFAULT));
  }

  private HostAndPort map(HostAndPort node) {
    boolean unknown = nameRemoved && node.getPort() == stage.master.port();
    return unknown ? new HostAndPort(UNKNOWN_HOST, node.getPort()) : node;
  }
}
