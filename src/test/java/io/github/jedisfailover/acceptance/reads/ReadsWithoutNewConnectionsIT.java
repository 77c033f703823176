package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.testsupport.Waits;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;

/**
 * A replica serves a read that needs a new connection to the master and cannot get one. With
 * multiplexing, the read needs one only if the shared connection is not open yet.
 */
@ParameterizedClass(name = "sharedConnections {0}")
@EnumSource(names = {"OFF", "ALL"})
class ReadsWithoutNewConnectionsIT {
  /** The JVM rejects this name as unknown without a DNS query. */
  private static final String UNKNOWN_HOST = "[removed]";

  private final FaultStage stage = new FaultStage();
  private final SharedConnections shared;
  private volatile boolean nameRemoved;

  ReadsWithoutNewConnectionsIT(SharedConnections shared) {
    this.shared = shared;
  }

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void theMasterIsAtMaxclients() {
    try (RedisFailoverClient redis = client(Map.of())) {
      writeAndOccupyTheConnection(redis);
      stage.master.command("CONFIG", "SET", "maxclients", "1");

      assertThat(redis.get("k")).isEqualTo("v");
    }
  }

  @Test
  void theMasterHangsAndItsNameNoLongerResolves() {
    try (RedisFailoverClient redis = client(Map.of("pool.maxTotal", 1))) {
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

  private RedisFailoverClient client(Map<String, ?> settings) {
    JedisClientConfig config =
        DefaultJedisClientConfig.builder().hostAndPortMapper(this::map).build();
    return stage.client(
        b ->
            b.clientConfig(config)
                .sharedConnections(shared)
                .callTimeout(Waits.DEFAULT)
                .settings(settings));
  }

  private HostAndPort map(HostAndPort node) {
    boolean unknown = nameRemoved && node.getPort() == stage.master.port();
    return unknown ? new HostAndPort(UNKNOWN_HOST, node.getPort()) : node;
  }
}
