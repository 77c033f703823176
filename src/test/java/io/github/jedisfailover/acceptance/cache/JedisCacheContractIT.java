package io.github.jedisfailover.acceptance.cache;

import static io.github.jedisfailover.acceptance.cache.Caching.RELAXED;
import static io.github.jedisfailover.acceptance.cache.Caching.cache;
import static io.github.jedisfailover.acceptance.cache.Caching.eventually;
import static io.github.jedisfailover.acceptance.cache.Caching.isHit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.testing.RedisNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.CommandObjects;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.csc.CacheConfig;
import redis.clients.jedis.csc.CacheKey;
import redis.clients.jedis.csc.CacheStats;
import redis.clients.jedis.csc.util.AllowAndDenyListWithStringKeys;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Checks what Redis' documentation of Jedis, and the Javadoc of {@link Cache}, promise. On Redis
 * 7.4 or later, Jedis' own cache runs the same tests.
 */
@ParameterizedClass
@EnumSource(JedisCacheContractIT.Kind.class)
class JedisCacheContractIT {
  @RegisterExtension static final SharedGroup GROUP = new SharedGroup(2);

  enum Kind {
    FAILOVER_CLIENT,
    REDIS_CLIENT_IN_RESP2,
    JEDIS_ITSELF
  }

  @Parameter Kind kind;

  private final RedisNode master = GROUP.group().master();
  private UnifiedJedis client;
  private Cache cache;

  @BeforeEach
  void start() {
    open(CacheConfig.builder().maxSize(1000).build());
  }

  private void open(CacheConfig config) {
    end();
    RedisFailover.Builder ours =
        RedisFailover.builder()
            .nodes(GROUP.group().addresses())
            .staticNodes()
            .cacheConfig(config)
            .cacheLimits(RELAXED);
    DefaultJedisClientConfig.Builder connections = DefaultJedisClientConfig.builder();
    client =
        switch (kind) {
          case FAILOVER_CLIENT -> ours.build().failoverClient();
          case REDIS_CLIENT_IN_RESP2 ->
              ours.clientConfig(connections.protocol(RedisProtocol.RESP2).build())
                  .build()
                  .redisClient();
          case JEDIS_ITSELF -> {
            Map<String, String> server = master.info("server");
            assumeTrue(
                server.get("redis_version").compareTo("7.4") >= 0, "Jedis' cache needs Redis 7.4");
            yield RedisClient.builder()
                .hostAndPort(master.address().host(), master.port())
                .clientConfig(connections.protocol(RedisProtocol.RESP3).build())
                .cacheConfig(config)
                .build();
          }
        };
    cache = client.getCache();
  }

  @AfterEach
  void end() {
    if (client != null) {
      client.close();
      client = null;
    }
  }

  private static long atServers(String command) {
    return GROUP.group().nodes().stream().mapToLong(node -> node.calls(command)).sum();
  }

  @Test
  void theSecondReadDoesNotReachAServer() {
    eventually(
        () -> {
          client.set("city", "Lisbon");
          long before = atServers("get");
          assertThat(client.get("city")).isEqualTo("Lisbon");
          assertThat(client.get("city")).isEqualTo("Lisbon");
          assertThat(atServers("get") - before).isOne();
        });
  }

  @Test
  void aWriteOfAnyClientInvalidatesValuesAndWhatWasComputedFromThem() {
    master.command("SET", "k", "a");
    cache(client, () -> client.get("k"));
    cache(client, () -> client.strlen("k"));
    cache(client, () -> client.get("absent"));
    master.command("MSET", "k", "abc", "absent", "here");
    eventually(() -> assertThat(client.get("absent")).isEqualTo("here"));
    assertThat(client.get("k")).isEqualTo("abc");
    assertThat(client.strlen("k")).isEqualTo(3);
    assertThat(cache.getStats().getInvalidationCount()).isEqualTo(3);
  }

  @Test
  void aFlushOfTheServerEmptiesTheCache() {
    master.command("SET", "k", "v");
    cache(client, () -> client.get("k"));
    master.command("FLUSHALL");
    eventually(() -> assertThat(client.get("k")).isNull());
  }

  @Test
  void deletionByRedisKeyRemovesEveryEntryOfThatKeyAndNoOther() {
    master.command("HSET", "person:1", "name", "A");
    master.command("HSET", "person:2", "name", "B");
    cache(client, () -> client.hget("person:1", "name"));
    cache(client, () -> client.exists("person:2", "person:1"));
    cache(client, () -> client.hget("person:2", "name"));
    assertThat(cache.deleteByRedisKey("person:1")).hasSize(2);
    assertThat(isHit(client, () -> client.hget("person:2", "name"))).isTrue();
    assertThat(isHit(client, () -> client.hget("person:1", "name"))).isFalse();
    cache(client, () -> client.hget("person:1", "name"));
    assertThat(cache.deleteByRedisKeys(List.of(SafeEncoder.encode("person:1"), "person:2", "none")))
        .hasSize(2);
    assertThat(cache.getSize()).isZero();
  }

  @Test
  void flushRemovesAllEntriesAndCountsThem() {
    cache(client, () -> client.get("a"));
    cache(client, () -> client.get("b"));
    assertThat(cache.flush()).isEqualTo(2);
    assertThat(cache.getSize()).isZero();
    assertThat(cache.getStats().getFlushCount()).isOne();
    assertThat(isHit(client, () -> client.get("a"))).isFalse();
  }

  @Test
  void aLostConnectionFlushesTheCacheAndCachingResumes() {
    master.command("SET", "k", "old");
    cache(client, () -> client.get("k"));
    master.command("CLIENT", "KILL", "TYPE", "normal");
    master.command("SET", "k", "new");
    eventually(
        () -> {
          assertThatCode(() -> client.ping()).doesNotThrowAnyException();
          assertThat(client.get("k")).isEqualTo("new");
        });
    cache(client, () -> client.get("k"));
    assertThat(cache.getStats().getFlushCount()).isPositive();
  }

  @Test
  void eachCommandAndOrderOfKeysHasItsOwnEntry() {
    master.command("MSET", "a", "one", "b", "two");
    master.command("RPUSH", "list", "x", "y");
    List<Runnable> reads =
        List.of(
            () -> assertThat(client.get("a")).isEqualTo("one"),
            () -> assertThat(client.getrange("a", 0, 1)).isEqualTo("on"),
            () -> assertThat(client.getbit("a", 1)).isTrue(),
            () -> assertThat(client.mget("a", "b")).containsExactly("one", "two"),
            () -> assertThat(client.mget("b", "a")).containsExactly("two", "one"),
            () -> assertThat(client.mget("ab", "")).containsExactly(null, null),
            () -> assertThat(client.lrange("list", 0, 0)).containsExactly("x"),
            () -> assertThat(client.llen("list")).isEqualTo(2));
    reads.forEach(read -> cache(client, read));
    assertThat(cache.getSize()).isEqualTo(reads.size());
  }

  @Test
  void nondeterministicCommandsAndWritesAreNotCached() {
    client.hset("hash", "field", "v");
    for (int i = 0; i < 2; i++) {
      client.hrandfield("hash");
      client.hscan("hash", "0");
      client.zrandmember("sorted");
      client.ttl("hash");
    }
    assertThat(cache.getSize()).isZero();
    assertThat(cache.getStats().getNonCacheableCount()).isEqualTo(9);
  }

  @Test
  void maxSizeLimitsTheEntries() {
    open(CacheConfig.builder().maxSize(10).build());
    for (int i = 0; i < 50; i++) {
      client.get("k" + i);
      assertThat(cache.getSize()).isLessThanOrEqualTo(10);
    }
    eventually(
        () -> {
          client.get(UUID.randomUUID().toString());
          assertThat(cache.getSize()).isEqualTo(cache.getMaxSize()).isEqualTo(10);
          assertThat(cache.getStats().getEvictCount())
              .isEqualTo(cache.getStats().getLoadCount() - 10);
        });
  }

  @Test
  void cacheableChoosesCommandsAndKeys() {
    open(
        CacheConfig.builder()
            .cacheable(
                new AllowAndDenyListWithStringKeys(
                    null, Set.of(Protocol.Command.STRLEN), null, Set.of("counter")))
            .build());
    client.strlen("k");
    client.get("counter");
    cache(client, () -> client.get("k"));
    assertThat(cache.getSize()).isOne();
    CommandObjects commands = new CommandObjects(RedisProtocol.RESP3);
    assertThat(cache.isCacheable(new CacheKey<>(commands.get("k")))).isTrue();
    assertThat(cache.isCacheable(new CacheKey<>(commands.get("counter")))).isFalse();
  }

  @Test
  void entriesCanBeListedInspectedAndDeleted() {
    master.command("MSET", "a", "1", "b", "2");
    cache(client, () -> client.get("a"));
    cache(client, () -> client.get("b"));
    CommandObjects commands = new CommandObjects(RedisProtocol.RESP3);
    CacheKey<String> a = new CacheKey<>(commands.get("a"));
    assertThat(cache.getCacheEntries().stream().map(entry -> entry.getValue()))
        .containsExactlyInAnyOrder("1", "2");
    assertThat(cache.hasCacheKey(a)).isTrue();
    assertThat(cache.get(a).getValue()).isEqualTo("1");
    assertThat(cache.get(a).getCacheKey()).isEqualTo(a);
    assertThat(cache.delete(a)).isTrue();
    assertThat(cache.get(a)).isNull();
    assertThat(cache.delete(List.of(a, new CacheKey<>(commands.get("b")))))
        .containsExactly(false, true);
  }

  @Test
  void statisticsCountAndCanBeReset() {
    eventually(
        () -> {
          cache.flush();
          cache.getAndResetStats();
          IntStream.range(0, 3).forEach(i -> client.get("k"));
          CacheStats ended = cache.getAndResetStats();
          client.get("k");
          assertThat(ended.toString())
              .startsWith("CacheStats{hits=2, misses=1, loads=1, evicts=0,");
          assertThat(List.of(ended.getHitCount(), ended.getMissCount(), ended.getLoadCount()))
              .containsExactly(2L, 1L, 1L);
          assertThat(cache.getStats().getHitCount()).isOne();
        });
  }

  @Test
  void eachCallerGetsItsOwnValue() {
    byte[] key = SafeEncoder.encode("k");
    master.command("SET", "k", "v");
    master.command("SADD", "set", "a");
    master.command("HSET", "hash", "f", "v");
    for (int round = 0; round < 3; round++) {
      byte[] value = client.get(key);
      assertThat(value).asString().isEqualTo("v");
      value[0]++;
      List<byte[]> values = client.mget(key);
      assertThat(values.get(0)).asString().isEqualTo("v");
      values.remove(0)[0]++;
      assertThat(client.smembers("set").remove("a")).isTrue();
      byte[] field = client.hgetAll(SafeEncoder.encode("hash")).get(SafeEncoder.encode("f"));
      assertThat(field).asString().isEqualTo("v");
      field[0]++;
      eventually(() -> assertThat(cache.getSize()).isEqualTo(4));
    }
    assertThat(cache.getStats().getHitCount()).isPositive();
  }
}
