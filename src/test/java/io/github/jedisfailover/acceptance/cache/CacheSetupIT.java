package io.github.jedisfailover.acceptance.cache;

import static io.github.jedisfailover.acceptance.cache.Caching.RELAXED;
import static io.github.jedisfailover.acceptance.cache.Caching.cache;
import static io.github.jedisfailover.acceptance.cache.Caching.enable;
import static io.github.jedisfailover.acceptance.cache.Caching.eventually;
import static io.github.jedisfailover.acceptance.cache.Caching.isHit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.integration.micrometer.MicrometerFailoverMetrics;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.LogLines;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.CacheConfig;
import redis.clients.jedis.csc.DefaultCache;
import redis.clients.jedis.csc.LRUEviction;
import redis.clients.jedis.exceptions.JedisCacheException;

/** Checks how the cache is enabled, which settings are rejected, and what the cache reports. */
class CacheSetupIT {
  @RegisterExtension static final SharedGroup GROUP = new SharedGroup(2);

  private static RedisFailoverClient.Builder builder() {
    return RedisFailoverClient.builder().nodes(GROUP.group().addresses()).staticNodes();
  }

  private static RedisFailoverClient.Builder as(String user, String... rules) {
    String[] words =
        Stream.concat(Stream.of("SETUSER", user, "reset", "on", ">secret", "~*"), Stream.of(rules))
            .toArray(String[]::new);
    GROUP.group().nodes().forEach(node -> node.command("ACL", words));
    return enable(builder())
        .clientConfig(DefaultJedisClientConfig.builder().user(user).password("secret").build());
  }

  @Test
  void theCacheIsOffByDefault() {
    try (RedisFailoverClient client = builder().build()) {
      assertThat(client.getCache()).isNull();
      assertThat(client.as(RedisClient.class).getCache()).isNull();
      assertThat(client.uncached().get("k")).isNull();
    }
  }

  @Test
  void viewsSessionsAndJedisClientsShareOneCache() {
    try (RedisFailoverClient client = enable(builder()).build()) {
      cache(client, () -> client.get("k"));
      for (UnifiedJedis other :
          List.of(
              client.reading(ReadFrom.MASTER_PREFERRED),
              client.reading(ReadFrom.REPLICA),
              client.within(Duration.ofSeconds(5)),
              client.session(),
              client.as(RedisClient.class))) {
        assertThat(other.getCache()).isSameAs(client.getCache());
        assertThat(isHit(client, () -> other.get("k"))).isTrue();
      }
    }
  }

  @Test
  void propertiesOverrideSettingsInCode() {
    CacheConfig onlyGet =
        CacheConfig.builder().cacheable((command, keys) -> command == Protocol.Command.GET).build();
    Map<String, String> settings =
        Map.of(
            "cache.maxSize",
            "7",
            "cache.maxBytes",
            "2 MB",
            "cache.maxStaleness",
            "30s",
            "cache.maxAge",
            "1h");
    try (RedisFailoverClient client = builder().settings(settings).cacheConfig(onlyGet).build()) {
      client.settings().readFrom(ReadFrom.ANY);
      client.settings().change("callTimeout", "3s");
      client.strlen("secret-key");
      cache(client, () -> client.get("secret-key"));
      assertThat(client.dump())
          .contains(
              "cache.enabled true",
              "1 of 7 entries",
              "of 2097152 bytes, maxStaleness 30000 ms, maxAge 3600000 ms",
              "loads 1")
          .doesNotContain("secret-key");
    }
    try (RedisFailoverClient client =
        enable(builder()).settings(Map.of("cache.enabled", "false")).build()) {
      client.settings().change("callTimeout", "3s");
      assertThat(client.getCache()).isNull();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cache.maxSize      | 5       | cache.enabled must be set
          cache.maxSize      | 0       | cache.maxSize must be 1..
          cache.maxBytes     | much    | cache.maxBytes must be a size such as
          cache.maxBytes     | 99999999999999GB | cache.maxBytes must be a size such as
          cache.maxBytes     | 1kb     | cache.maxBytes must be at least 65536, was 1024
          cache.maxStaleness | 1ms     | cache.maxStaleness must be 10 ms..
          """)
  void theErrorNamesTheInvalidSetting(String name, String value, String message) {
    assertThatThrownBy(() -> builder().settings(Map.of(name, value)).build())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(message);
  }

  @Test
  void aJedisFailoverPoolUsesTheCache() {
    try (JedisFailoverPool pool =
            enable(JedisFailoverPool.builder())
                .nodes(GROUP.group().addresses())
                .staticNodes()
                .readFrom(ReadFrom.REPLICA_PREFERRED)
                .build();
        Jedis jedis = pool.getResource()) {
      jedis.set("k", "v");
      eventually(
          () -> {
            long before = getsAtAllNodes();
            assertThat(jedis.get("k")).isEqualTo("v");
            assertThat(getsAtAllNodes()).isEqualTo(before);
          });
      jedis.set("k", "w");
      assertThat(jedis.get("k")).isEqualTo("w");
    }
  }

  private static long getsAtAllNodes() {
    return GROUP.group().nodes().stream().mapToLong(node -> node.calls("get")).sum();
  }

  @Test
  void unsupportedSettingsAndOperationsAreRejected() {
    assertThatThrownBy(
            () ->
                builder()
                    .cacheConfig(CacheConfig.builder().evictionPolicy(new LRUEviction(1)).build()))
        .hasMessageStartingWith("cacheConfig.evictionPolicy is not supported, because");
    assertThatThrownBy(
            () ->
                builder().cacheConfig(CacheConfig.builder().cacheClass(DefaultCache.class).build()))
        .hasMessageStartingWith("cacheConfig.cacheClass is not supported, because");
    assertThatThrownBy(() -> builder().cacheLimits(RELAXED).build())
        .hasMessageContaining("cacheConfig(..) called, when a limit of the cache is set");
    try (LogLines log = LogLines.from(Level.WARN);
        RedisFailoverClient client = enable(builder()).readFrom(ReadFrom.MASTER).build()) {
      assertThat(log.with("only views with another read policy use the cache")).hasSize(1);
      assertThatThrownBy(() -> client.getCache().set(null, null))
          .isInstanceOf(UnsupportedOperationException.class);
      assertThatThrownBy(client.getCache()::getEvictionPolicy)
          .isInstanceOf(UnsupportedOperationException.class);
    }
  }

  @Test
  void missingAclPermissionsAreReported() {
    assertThatThrownBy(() -> as("plain", "+@read", "+@write", "+info", "+role", "+ping").build())
        .isInstanceOf(JedisCacheException.class)
        .hasMessageContainingAll("NOPERM", "+client|id +client|tracking +pttl");
    try (RedisFailoverClient client =
        as("able", "+get", "+info", "+role", "+client|id", "+client|tracking", "+pttl").build()) {
      cache(client, () -> client.get("k"));
    }
    try (LogLines log = LogLines.from(Level.WARN);
        RedisFailoverClient client = as("untimed", "+@all", "-pttl").build()) {
      assertThat(client.get("k")).isNull();
      eventually(() -> assertThat(log.with("rejects PTTL")).hasSize(1));
      assertThat(client.getCache().getSize()).isZero();
    }
  }

  @Test
  void metricsShowWhatTheCacheDoes() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    try (RedisFailoverClient client =
        builder()
            .cacheConfig(CacheConfig.builder().maxSize(2).build())
            .metrics(MicrometerFailoverMetrics.builder(registry).commandDurations(true).build())
            .build()) {
      cache(client, () -> client.get("k"));
      client.getCache().flush();
      cache(client, () -> client.get("k"));
      client.set("another", "v");
      client.get("k");
      client.set("k", "v");
      eventually(
          () -> {
            client.get(UUID.randomUUID().toString());
            for (String name :
                List.of("hits", "misses", "barriers", "invalidations", "evictions", "flushes")) {
              assertThat(registry.find("jedis.failover.cache." + name).counter())
                  .as(name)
                  .matches(counter -> counter != null && counter.count() > 0);
            }
            assertThat(registry.get("jedis.failover.cache.size").gauge().value()).isEqualTo(2);
          });
      assertThat(
              registry
                  .find("db.client.operation.duration")
                  .tag("db.operation.name", "GET")
                  .timers())
          .extracting(timer -> timer.getId().getTag("server.port"))
          .contains(String.valueOf(GROUP.group().master().port()))
          .hasSizeGreaterThan(1);
      assertThat(registry.get("jedis.failover.cache.memory").gauge().value()).isPositive();
      assertThat(registry.get("jedis.failover.cache.connected").gauge().value()).isOne();
    }
  }

  @Test
  void onlyTheCacheRequiresCaffeine() throws Exception {
    String classPath =
        Stream.of(ChildJvm.classPath().split(File.pathSeparator))
            .filter(entry -> !entry.contains("caffeine"))
            .collect(Collectors.joining(File.pathSeparator));
    List<String> command = ChildJvm.commandWith(classPath);
    command.addAll(
        List.of(WithoutCaffeine.class.getName(), GROUP.group().master().address().toString()));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .containsSubsequence(
            "uncached: OK", "JedisCacheException", "com.github.ben-manes.caffeine:caffeine");
  }

  /** Runs in a JVM that lacks Caffeine. */
  static final class WithoutCaffeine {
    public static void main(String[] arguments) {
      RedisFailoverClient.Builder builder =
          RedisFailoverClient.builder().nodes(arguments[0]).staticNodes();
      try (RedisFailoverClient client = builder.build()) {
        System.out.println("uncached: " + client.set("k", client.dump()));
      }
      builder.cacheConfig(CacheConfig.builder().build()).build().close();
    }
  }
}
