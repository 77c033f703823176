package io.github.jedisfailover.internal.client.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.SharedCounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.args.GeoUnit;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.GetExParams;

/** Checks that each listed command is multiplexed and returns the same result as over the pool. */
class SharedCommandsIT {
  @SuppressWarnings("deprecation") // Applications still call the deprecated methods.
  private static final List<Function<UnifiedJedis, Object>> CALLS =
      List.of(
          r -> r.set("s", "v"),
          r -> r.append("s", "w"),
          r -> r.get("s"),
          r -> r.get("none"),
          r -> r.getrange("s", 0, 0),
          r -> r.getSet("s", "x"),
          r -> r.strlen("s"),
          r -> r.setnx("s", "y"),
          r -> r.setex("t", 999, "v"),
          r -> r.psetex("t", 999000, "v"),
          r -> r.getEx("t", GetExParams.getExParams().persist()),
          r -> r.getDel("t"),
          r -> r.mset("a", "1", "b", "2"),
          r -> r.msetnx("a", "3"),
          r -> r.mget("a", "none", "b"),
          r -> r.incr("a"),
          r -> r.incr("s"),
          r -> r.incrBy("a", 2),
          r -> r.decr("a"),
          r -> r.decrBy("a", 2),
          r -> r.incrByFloat("b", 0.5),
          r -> r.setbit("bits", 3, true),
          r -> r.getbit("bits", 3),
          r -> r.bitfield("bits", "INCRBY", "u4", "0", "1"),
          r -> r.bitfieldReadonly("bits", "GET", "u4", "0"),
          r -> r.exists("a"),
          r -> r.type("a"),
          r -> r.touch("a"),
          r -> r.ttl("a"),
          r -> r.pttl("none"),
          r -> r.expire("a", 999),
          r -> r.pexpire("a", 999000),
          r -> r.expireAt("a", 9_000_000_000L),
          r -> r.pexpireAt("a", 9_000_000_000_000L),
          r -> r.expireTime("a"),
          r -> r.pexpireTime("a"),
          r -> r.persist("a"),
          r -> r.rename("a", "c"),
          r -> r.renamenx("c", "b"),
          r -> r.del("c"),
          r -> r.unlink("b"),
          r -> r.hset("h", "f", "1"),
          r -> r.hsetnx("h", "f", "2"),
          r -> r.hmset("h", Map.of("g", "2")),
          r -> r.hget("h", "f"),
          r -> r.hmget("h", "f", "none"),
          r -> r.hexists("h", "f"),
          r -> r.hincrBy("h", "f", 1),
          r -> r.hincrByFloat("h", "g", 0.5),
          r -> r.hlen("h"),
          r -> r.hstrlen("h", "g"),
          r -> r.hdel("h", "g"),
          r -> r.lpush("l", "a", "b"),
          r -> r.rpush("l", "c"),
          r -> r.lpushx("l", "d"),
          r -> r.rpushx("l", "e"),
          r -> r.llen("l"),
          r -> r.lpop("l"),
          r -> r.rpop("l"),
          r -> r.rpoplpush("l", "m"),
          r -> r.lmove("l", "m", ListDirection.LEFT, ListDirection.RIGHT),
          r -> r.sadd("set", "a", "b", "c"),
          r -> r.scard("set"),
          r -> r.sismember("set", "a"),
          r -> r.smismember("set", "a", "z"),
          r -> r.smove("set", "other", "a"),
          r -> r.srem("set", "b"),
          r -> r.srandmember("set"),
          r -> r.spop("set"),
          r -> r.zadd("z", Map.of("a", 1.0, "b", 2.0, "c", 3.0)),
          r -> r.zcard("z"),
          r -> r.zcount("z", 0, 2),
          r -> r.zincrby("z", 0.5, "a"),
          r -> r.zscore("z", "a"),
          r -> r.zmscore("z", "a", "none"),
          r -> r.zrank("z", "b"),
          r -> r.zrevrank("z", "a"),
          r -> r.zpopmax("z"),
          r -> r.zpopmin("z"),
          r -> r.zrem("z", "b"),
          r -> r.geoadd("g", 13, 52, "a"),
          r -> r.geodist("g", "a", "a"),
          r -> r.geohash("g", "a"),
          r -> r.geopos("g", "a"),
          r -> r.pfadd("p", "a"),
          r -> r.publish("news", "x"),
          r -> r.xadd("x", new StreamEntryID(1, 1), Map.of("f", "v")),
          r -> r.xlen("x"),
          r -> r.xack("x", "group", new StreamEntryID(1, 1)),
          r -> r.xdel("x", new StreamEntryID(1, 1)));

  /** These calls follow {@link #CALLS}. Only recent servers know all of their commands. */
  @SuppressWarnings("deprecation")
  private static final List<Function<UnifiedJedis, Object>> COSTLY_CALLS =
      List.of(
          r -> r.zadd("z", Map.of("a", 1.0, "b", 1.0)),
          r -> r.eval("return {1, 'two', {3}, redis.call('hget', KEYS[1], 'f')}", 1, "h"),
          r -> r.eval("redis.setresp(3) return redis.call('hgetall', KEYS[1])", 1, "h"),
          r -> r.eval("return redis.error_reply('BUSY the seat is taken')"),
          r -> r.evalsha("0".repeat(40)),
          r -> r.fcall("none", List.of("h"), List.of()),
          r -> r.geosearch("g", "a", 1, GeoUnit.KM).get(0).getMemberByString(),
          r -> r.hexpireTime("h", "f"),
          r -> r.hpexpireTime("h", "f"),
          r -> r.httl("h", "f"),
          r -> r.hpttl("h", "f"),
          r -> r.hgetAll("h"),
          r -> r.hgetAll("s"),
          r -> r.hkeys("h"),
          r -> r.hvals("h"),
          r -> r.hrandfieldWithValues("h", 1),
          r -> r.lindex("m", 0),
          r -> r.lpos("m", "a"),
          r -> r.lrange("m", 0, -1),
          r -> r.smembers("other"),
          r -> r.srandmember("other", 2),
          r -> r.xadd("x", new StreamEntryID(2, 1), Map.of("f", "v")),
          r -> r.xrange("x", "-", "+").toString(),
          r -> r.xrevrange("x", "+", "-").toString(),
          r -> r.zlexcount("z", "-", "+"),
          r -> r.zrandmemberWithScores("z", 5).size(),
          r -> r.zrangeWithScores("z", 0, -1),
          r -> r.zrangeByLex("z", "-", "+"),
          r -> r.zrangeByScoreWithScores("z", 0, 9),
          r -> r.zrevrange("z", 0, -1),
          r -> r.zrevrangeByLex("z", "+", "-"),
          r -> r.zrevrangeByScore("z", 9, 0));

  @ParameterizedTest
  @EnumSource(names = {"RESP2", "RESP3"})
  void multiplexedAndPooledCallsReturnTheSameResults(RedisProtocol protocol) {
    int shared = CALLS.size() + COSTLY_CALLS.size();
    SharedCounts counts = new SharedCounts();
    Set<String> run = new HashSet<>();
    try (RedisServers servers = RedisServers.open();
        RedisFailoverClient redis =
            RedisFailoverClient.builder()
                .nodes(servers.start().address())
                .sharedConnections(SharedConnections.OFF)
                .staticNodes()
                .clientConfig(
                    DefaultJedisClientConfig.builder().protocol(protocol).database(2).build())
                .metrics(counts)
                .observeCalls((client, database, name, size) -> result -> run.add(name))
                .build()) {
      List<Object> pooled = results(redis);
      redis.settings().change("sharedConnections", "all");

      await("a round in which all share")
          .pollInSameThread()
          .until(
              () -> {
                long before = counts.shared();
                assertThat(results(redis)).isEqualTo(pooled);
                return counts.shared() - before == shared;
              });
    }
    assertThat(run)
        .containsAll(Trait.MULTIPLEXED.names())
        .containsAll(Trait.MULTIPLEXED_WITHOUT_COUNT.names())
        .containsAll(Trait.MULTIPLEXED_SCRIPT.names())
        .containsAll(Trait.MULTIPLEXED_COLLECTION_READ.names());
  }

  private static List<Object> results(UnifiedJedis redis) {
    redis.flushAll();
    List<Object> results = new ArrayList<>();
    for (Function<UnifiedJedis, Object> call :
        Stream.concat(CALLS.stream(), COSTLY_CALLS.stream()).toList()) {
      try {
        results.add(call.apply(redis));
      } catch (JedisDataException e) {
        results.add(e.toString());
      }
    }
    return results;
  }

  @Test
  void theManualListsTheMultiplexedCommands() throws IOException {
    assertThat(Files.readString(Path.of("src/site/markdown/reference/client-details.md")))
        .contains(
            "| " + String.join(" ", Trait.MULTIPLEXED.names()) + " |",
            "| " + String.join(" ", Trait.MULTIPLEXED_WITHOUT_COUNT.names()) + " |",
            "| " + String.join(" ", Trait.MULTIPLEXED_SCRIPT.names()) + " |",
            "| " + String.join(" ", Trait.MULTIPLEXED_COLLECTION_READ.names()) + " |");
  }
}
