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

/** Runs Spring Boot with node election, which {@code jedis-failover.nodes} alone selects. */
@Tag("quick")
class SpringElectionIT {
  @Test
  void anApplicationStartsWithOneServer() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode server = servers.start();
      new ApplicationContextRunner()
          .withUserConfiguration(SpringBootTestIT.Application.class)
          .withPropertyValues("jedis-failover.nodes=localhost:" + server.port())
          .run(context -> context.getBean(StringRedisTemplate.class).opsForValue().set("k", "v"));

      assertThat(server.command("GET", "k")).isEqualTo("v");
    }
  }

  @Test
  void anApplicationWithHostNamesSurvivesAKilledMaster() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      String nodes = group.nodes().stream().map(n -> "localhost:" + n.port()).collect(joining(","));
      new ApplicationContextRunner()
          .withUserConfiguration(SpringBootTestIT.Application.class)
          .withPropertyValues("jedis-failover.nodes=" + nodes)
          .run(
              context -> {
                StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
                Readiness.await(group, context.getBean(RedisFailoverClient.class));
                redis.opsForValue().set("k", "before");
                group.awaitReplicated();
                RedisNode old = group.master();

                old.kill();

                assertThat(redis.opsForValue().getAndSet("k", "after")).isEqualTo("before");
                assertThat(group.awaitMasterOtherThan(old).command("GET", "k")).isEqualTo("after");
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
