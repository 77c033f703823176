package io.github.jedisfailover.acceptance.cache;

import static io.github.jedisfailover.acceptance.cache.Caching.cache;
import static io.github.jedisfailover.acceptance.cache.Caching.eventually;
import static io.github.jedisfailover.acceptance.cache.Caching.isHit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.CacheLimits;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.CacheConfig;

/** Checks cached hash fields at a server that does not delete expired fields by itself. */
class CachedHashFieldsIT {
  private static final Duration BOUND = Duration.ofMillis(300);
  private static final String[] MANY =
      IntStream.range(0, 3_000)
          .mapToObj(i -> i == 2_999 ? "token" : "f" + i)
          .toArray(String[]::new);
  private static final Map<String, BiFunction<UnifiedJedis, String, Object>> READS =
      Map.of(
          "hget", (r, key) -> r.hget(key, "token"),
          "hmget", (r, key) -> r.hmget(key, "absent", "f0", "token"),
          "hexists", (r, key) -> r.hexists(key, "token"),
          "hstrlen", (r, key) -> r.hstrlen(key, "token"),
          "hgetall", UnifiedJedis::hgetAll,
          "hkeys", UnifiedJedis::hkeys,
          "hvals", (r, key) -> r.hvals(key).size(),
          "hlen", UnifiedJedis::hlen,
          "large hmget", (r, key) -> r.hmget(key, MANY),
          "large hgetall", (r, key) -> r.hgetAll(key).size());
  private static final Map<String, BiFunction<UnifiedJedis, String, Object>> LISTPACK_READS =
      Map.of(
          "listpack hgetall",
          UnifiedJedis::hgetAll,
          "listpack hvals",
          (r, key) -> r.hvals(key).size(),
          "listpack hmget",
          (r, key) -> r.hmget(key, MANY));

  private final RedisServers servers = RedisServers.open();
  private final RedisNode master = servers.start();

  @AfterEach
  void end() {
    servers.close();
  }

  private RedisFailoverClient client(RedisProtocol protocol) {
    return RedisFailoverClient.builder()
        .nodes(master.address())
        .staticNodes()
        .clientConfig(
            DefaultJedisClientConfig.builder()
                .protocol(protocol)
                .socketTimeoutMillis((int) Waits.NEVER_EXPIRES.toMillis())
                .build())
        .cacheConfig(CacheConfig.builder().cacheable((command, keys) -> true).build())
        .cacheLimits(CacheLimits.DEFAULT.withMaxStaleness(BOUND))
        .build();
  }

  private static void fill(UnifiedJedis client, String key) {
    Stream<String> fields = key.startsWith("large") ? Stream.of(MANY) : Stream.of("f0", "token");
    if (key.startsWith("listpack")) {
      fields = Stream.of(MANY).skip(MANY.length - 100);
    }
    client.hset(key, fields.collect(Collectors.toMap(field -> field, field -> "v")));
  }

  private void assumeFieldTtls() {
    assumeTrue(
        master.command("COMMAND", "INFO", "HPTTL").toString().contains("hpttl"),
        "Field TTLs need Redis 7.4 or Valkey 9");
    master.command("DEBUG", "SET-ACTIVE-EXPIRE", "0");
  }

  private static void awaitAge(Duration age) {
    long start = System.nanoTime();
    eventually(() -> assertThat(System.nanoTime() - start).isGreaterThan(age.toNanos()));
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void noReadServesAnExpiredField(RedisProtocol protocol) {
    assumeFieldTtls();
    assertThatFieldsExpire(protocol);
  }

  @Test
  void withoutThePermissionFieldsExpireToo() {
    assumeFieldTtls();
    master.command("ACL", "SETUSER", "default", "-hpttl");
    try (LogLines log = LogLines.from(Level.WARN)) {
      assertThatFieldsExpire(RedisProtocol.RESP2);
      eventually(() -> assertThat(log.with("rejects HPTTL")).isNotEmpty());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "RESP2, false, -object",
    "RESP3, false, -object",
    "RESP2, true, +object",
    "RESP3, true, +object"
  })
  void ttlsAreNotQueriedIfNoFieldCanExpire(
      RedisProtocol protocol, boolean otherHashHasTtl, String rule) {
    assumeFieldTtls();
    master.command("ACL", "SETUSER", "default", rule);
    try (RedisFailoverClient client = client(protocol)) {
      if (otherHashHasTtl) {
        addHashWithTtl(client);
        assumeTrue(!"listpack".equals(client.objectEncoding("other")), "The encoding hides TTLs");
      }
      assertThatTheyStayCached(client, LISTPACK_READS);
      assertThat(master.calls("hpttl") + master.calls("hkeys")).isZero();
    }
  }

  @Test
  void withoutObjectEncodingTheTtlsAreQueried() {
    assumeFieldTtls();
    master.command("ACL", "SETUSER", "default", "-object");
    try (LogLines log = LogLines.from(Level.WARN);
        RedisFailoverClient client = client(RedisProtocol.RESP3)) {
      addHashWithTtl(client);
      assertThatTheyStayCached(client, LISTPACK_READS);
      assertThatTheyStayCached(client, READS);
      assertThat(log.with("rejects")).isEmpty();
    }
  }

  private static void addHashWithTtl(UnifiedJedis client) {
    fill(client, "other");
    client.hexpire("other", 3_600, "token");
  }

  private void assertThatFieldsExpire(RedisProtocol protocol) {
    Duration ttl = Duration.ofSeconds(2);
    Map<String, BiFunction<UnifiedJedis, String, Object>> reads = new HashMap<>(READS);
    reads.putAll(LISTPACK_READS);
    reads.put("hexpiretime", (r, key) -> r.hexpireTime(key, "token"));
    reads.put("hpexpiretime", (r, key) -> r.hpexpireTime(key, "token"));
    try (RedisFailoverClient client = client(protocol)) {
      reads.forEach(
          (key, read) -> {
            fill(client, key);
            client.hpexpire(key, ttl.toMillis(), "token");
            cache(client, () -> read.apply(client, key));
          });
      awaitAge(ttl.plus(BOUND));

      reads.forEach(
          (key, read) ->
              assertThat(read.apply(client, key))
                  .as(key)
                  .isEqualTo(read.apply(client.uncached(), key)));
    }
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void fieldsWithoutATtlStayCached(RedisProtocol protocol) {
    try (RedisFailoverClient client = client(protocol)) {
      assertThatTheyStayCached(client, READS);
    }
  }

  private static void assertThatTheyStayCached(
      UnifiedJedis client, Map<String, BiFunction<UnifiedJedis, String, Object>> reads) {
    reads.keySet().forEach(key -> fill(client, key));
    eventually(
        () -> {
          reads.forEach((key, read) -> read.apply(client, key));
          awaitAge(BOUND);
          reads.forEach(
              (key, read) ->
                  assertThat(isHit(client, () -> read.apply(client, key))).as(key).isTrue());
        });
  }
}
