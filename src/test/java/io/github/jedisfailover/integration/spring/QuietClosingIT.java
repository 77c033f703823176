package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.topology.NodeAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.UnifiedJedis;

/** Covers the factory and the closing of its connections, which a template does after each call. */
class QuietClosingIT {
  @TempDir Path directory;

  @Test
  void aTemplateDoesNotThrowInternallyOnEveryCall() throws Exception {
    try (ReplicatedRedis redis = ReplicatedRedis.builder().replicas(0).start()) {
      FailoverConnectionFactory factory = new FailoverConnectionFactory(redis.client());
      factory.start();
      StringRedisTemplate template = new StringRedisTemplate(factory);
      template.opsForValue().set("key", "value");
      Path file = directory.resolve("thrown.jfr");
      try (Recording recording = new Recording()) {
        recording.enable("jdk.JavaExceptionThrow");
        recording.start();
        for (int i = 0; i < 100; i++) {
          assertThat(template.opsForValue().get("key")).isEqualTo("value");
        }
        recording.stop();
        recording.dump(file);
      }
      Map<String, Long> thrown =
          RecordingFile.readAllEvents(file).stream()
              .map(event -> event.getClass("thrownClass").getName())
              .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
      assertThat(thrown.values()).as("one with each call: %s", thrown).allMatch(n -> n < 50);
    }
  }

  @Test
  void closingAfterWatchOrMultiReleasesTheConnectionWithoutExecuting() {
    ConnectionPoolConfig single = new ConnectionPoolConfig();
    single.setMaxTotal(1);
    byte[] key = "key".getBytes(StandardCharsets.UTF_8);
    try (ReplicatedRedis redis = ReplicatedRedis.builder().replicas(0).start();
        RedisFailoverClient client = redis.clientBuilder().poolConfig(single).build()) {
      FailoverConnectionFactory factory = new FailoverConnectionFactory(client);
      factory.start();
      for (int i = 0; i < 3; i++) {
        try (RedisConnection watching = factory.getConnection()) {
          watching.watch(key);
        }
        try (RedisConnection queueing = factory.getConnection()) {
          queueing.multi();
          queueing.stringCommands().set(key, key);
        }
        assertThat(client.get("key")).as("nothing was executed").isNull();
      }
    }
  }

  /** A second client that is built from the factory's host and port must reach the same server. */
  @Test
  void theFactoryReportsTheHostAndPortOfTheMaster() {
    try (ReplicatedRedis redis = ReplicatedRedis.builder().replicas(0).start()) {
      for (UnifiedJedis client : List.of(redis.client(), redis.client().reading(ReadFrom.MASTER))) {
        FailoverConnectionFactory factory = new FailoverConnectionFactory(client);
        assertThat(new NodeAddress(factory.getHostName(), factory.getPort()))
            .isEqualTo(redis.master().address());
      }
    }
  }
}
