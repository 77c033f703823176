package io.github.jedisfailover.integration.spring;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.Jedis;

/** Runs Spring Boot with node election and default settings. */
@Tag("quick")
class SpringElectionIT {
  @Test
  void anApplicationWithHostNamesSurvivesAKilledMaster() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      String nodes = group.nodes().stream().map(n -> "localhost:" + n.port()).collect(joining(","));
      new ApplicationContextRunner()
          .withUserConfiguration(SpringBootTestIT.Application.class)
          .withPropertyValues("jedis-failover.nodes=" + nodes, "jedis-failover.election=nodes")
          .run(
              context -> {
                StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
                Readiness.await(group, context.getBean(RedisFailoverClient.class));
                redis.opsForValue().set("k", "before");
                group.awaitReplicated();
                RedisNode old = group.master();

                old.kill();
                RedisNode master = group.awaitMasterOtherThan(old);

                assertThat(redis.opsForValue().getAndSet("k", "after")).isEqualTo("before");
                assertThat(master.command("GET", "k")).isEqualTo("after");
              });
    }
  }

  @Test
  void anApplicationOpensTheSentinelPort() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      int port = servers.ports().any(RedisServers.LOOPBACK);
      new ApplicationContextRunner()
          .withUserConfiguration(SpringBootTestIT.Application.class)
          .withPropertyValues(
              "jedis-failover.nodes="
                  + group.nodes().stream().map(RedisNode::toString).collect(joining(",")),
              "jedis-failover.election=nodes",
              "jedis-failover.sentinel-port.listen=localhost:" + port,
              "jedis-failover.sentinel-port.peers[0]=monitor-b",
              "jedis-failover.listener.require-pass=secret")
          .run(
              context -> {
                Readiness.await(group, context.getBean(RedisFailoverClient.class));
                try (Jedis sentinel = new Jedis("localhost", port)) {
                  sentinel.auth("secret");
                  assertThat(sentinel.sentinelSentinels("mymaster"))
                      .map(peer -> peer.get("name"))
                      .containsExactly("monitor-b:26379");
                }
              });
    }
  }
}
