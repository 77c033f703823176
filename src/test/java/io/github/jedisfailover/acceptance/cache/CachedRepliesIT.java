package io.github.jedisfailover.acceptance.cache;

import static io.github.jedisfailover.acceptance.cache.Caching.RELAXED;
import static io.github.jedisfailover.acceptance.cache.Caching.cache;
import static io.github.jedisfailover.acceptance.cache.Caching.enable;
import static io.github.jedisfailover.acceptance.cache.Caching.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.testsupport.LogLines;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.CommandObjects;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.CacheConfig;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.LCSParams;
import redis.clients.jedis.params.ZParams;
import redis.clients.jedis.util.PrefixedKeyArgumentPreProcessor;
import redis.clients.jedis.util.SafeEncoder;

/** Compares cached replies with those of plain Jedis, and checks which reads are never cached. */
@Tag("quick")
class CachedRepliesIT {
  @RegisterExtension static final SharedGroup GROUP = new SharedGroup(2);

  private static final List<Function<UnifiedJedis, Object>> READS =
      List.of(
          r -> r.get("text"),
          r -> r.get("large"),
          r -> r.get(new byte[] {-1, 0, '\r', '\n'}),
          r -> r.get("größe"),
          r -> r.mget("text", "absent", "large", "text"),
          r -> r.exists("absent", "text"),
          r -> r.type("text"),
          r -> r.bitcount("text"),
          r -> r.bitfieldReadonly("text", "GET", "u8", "0"),
          r -> r.hgetAll("hash"),
          r -> r.hgetAll("absent"),
          r -> r.hmget("hash", "a", "none"),
          r -> r.hexists("hash", "z"),
          r -> r.lrange("list", 0, -1),
          r -> r.lpos("list", "z"),
          r -> r.smembers("set"),
          r -> r.smismember("set", "a", "z"),
          r -> r.sunion("absent", "set"),
          r -> r.sinter("set", "set"),
          r -> r.zscore("sorted", "a"),
          r -> r.zmscore("sorted", "a", "z"),
          r -> r.zrangeWithScores("sorted", 0, -1),
          r -> r.zrangeWithScores("absent", 0, -1),
          r -> r.zunionWithScores(new ZParams(), "absent", "sorted"),
          r -> r.geopos("geo", "a", "z"),
          r -> r.geodist("geo", "a", "z"),
          r -> r.xrange("stream", "-", "+"));

  private final FaultStage stage = new FaultStage(GROUP);

  private static void fill(UnifiedJedis writer, String value, double number) {
    writer.mset("text", value + value.length(), "größe", value, "large", value.repeat(50_001));
    writer.set(new byte[] {-1, 0, '\r', '\n'}, SafeEncoder.encode(value));
    writer.hset("hash", value, value);
    writer.rpush("list", value);
    writer.sadd("set", value);
    writer.zadd("sorted", number, value);
    writer.geoadd("geo", number, number, value);
    writer.xadd("stream", StreamEntryID.NEW_ENTRY, Map.of("f", value));
  }

  private static String text(Object result) {
    return result instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(result);
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void hitsEqualPlainRepliesBeforeAndAfterAChange(RedisProtocol protocol) {
    JedisClientConfig config =
        DefaultJedisClientConfig.builder().protocol(protocol).database(3).build();
    CacheConfig all = CacheConfig.builder().cacheable((command, keys) -> true).build();
    try (RedisFailoverClient client = stage.client(b -> b.clientConfig(config).cacheConfig(all));
        RedisClient plain =
            RedisClient.builder()
                .hostAndPort(stage.master.address().host(), stage.master.port())
                .clientConfig(config)
                .build()) {
      for (String value : List.of("a", "z")) {
        fill(plain, value, value.charAt(0) / 7.0);
        client.set("barrier", value);
        for (Function<UnifiedJedis, Object> read : READS) {
          String expected = text(read.apply(plain));
          cache(client, () -> assertThat(text(read.apply(client))).isEqualTo(expected));
        }
      }
    }
  }

  @Test
  void readsThatChangeWithoutAnInvalidationAreRefusedWithAWarning() {
    CacheConfig all = CacheConfig.builder().cacheable((command, keys) -> true).build();
    try (LogLines log = LogLines.from(Level.WARN);
        RedisFailoverClient client = stage.client(b -> b.cacheConfig(all))) {
      client.xgroupCreate("stream", "group", StreamEntryID.XGROUP_LAST_ENTRY, true);
      for (int i = 0; i < 2; i++) {
        client.xpending("stream", "group");
        client.pttl("stream");
        client.srandmember("set");
        client.keys("*");
        client.executeCommand(new CommandArguments(Protocol.Command.MGET).key("a").add("b"));
      }
      assertThat(client.getCache().getSize()).isZero();
      assertThat(log.with("is not cached although"))
          .hasSize(4)
          .anyMatch(line -> line.contains("XPENDING"));
    }
  }

  @Test
  void anErrorReachesTheCallerAndIsNotCached() {
    try (RedisFailoverClient client = stage.client(Caching::enable)) {
      client.rpush("list", "x");
      assertThatThrownBy(() -> client.get("list"))
          .isInstanceOf(JedisDataException.class)
          .hasMessageStartingWith("WRONGTYPE");
      assertThat(client.getCache().getSize()).isZero();
    }
  }

  @Test
  void aReplyOrRequestThatIsTooLargeIsLeftToTheReplicas() {
    String large = "x".repeat(20_000);
    stage.master.command("SET", "k", large);
    stage.syncReplicas();
    try (RedisFailoverClient client =
        stage.client(
            b -> enable(b).cacheLimits(RELAXED.withMaxBytes(100_000)).readFrom(ReadFrom.REPLICA))) {
      long before = stage.master.calls("get");
      for (int i = 0; i < 10; i++) {
        assertThat(client.get("k")).isEqualTo(large);
      }
      assertThat(stage.master.calls("get") - before).isOne();
      String[] keys = IntStream.range(0, 10_000).mapToObj(i -> "key" + i).toArray(String[]::new);
      assertThat(client.mget(keys)).hasSize(keys.length);
      assertThat(client.getCache().getCacheEntries()).isEmpty();
      stage.master.command("SET", "k", "small");
      cache(client, () -> client.get("k"));
    }
  }

  @Test
  void aKeyPrefixIsPartOfTheKey() {
    try (RedisFailoverClient client = stage.client(Caching::enable)) {
      client.setKeyArgumentPreProcessor(new PrefixedKeyArgumentPreProcessor("app:"));
      cache(client, () -> client.get("k"));
      stage.master.command("SET", "app:k", "v");
      eventually(() -> assertThat(client.get("k")).isEqualTo("v"));
    }
  }

  /** An entry is invalidated through the keys that Jedis declares, so none may be missing. */
  @Test
  void jedisDeclaresEveryKeyOfACacheableCommand() throws ReflectiveOperationException {
    CommandObjects commands = new CommandObjects(RedisProtocol.RESP3);
    Map<Class<?>, Object> samples =
        Map.of(
            String.class,
            "1",
            byte[].class,
            new byte[] {'2'},
            String[].class,
            new String[] {"3", "4"},
            byte[][].class,
            new byte[][] {{'5'}, {'6'}},
            long.class,
            7L,
            int.class,
            8,
            double.class,
            9.0,
            boolean.class,
            true,
            ZParams.class,
            new ZParams(),
            LCSParams.class,
            new LCSParams());
    int checked = 0;
    for (Method method : CommandObjects.class.getMethods()) {
      Object[] arguments = Stream.of(method.getParameterTypes()).map(samples::get).toArray();
      if (method.getReturnType() != CommandObject.class
          || Arrays.asList(arguments).contains(null)
          || !method.getName().matches("(?!himport|ft|eval|fcall|script|function).*")) {
        continue;
      }
      CommandArguments command = invoke(commands, method, arguments);
      if (command != null && CommandTraits.isTrackable(command.getCommand())) {
        List<String> words = new ArrayList<>(List.of("GETKEYS"));
        command.forEach(word -> words.add(SafeEncoder.encode(word.getRaw())));
        Object declared = SafeEncoder.encodeObject(new ArrayList<>(command.getKeys()));
        try {
          assertThat(declared)
              .as("%s", method)
              .isEqualTo(stage.master.command("COMMAND", words.toArray(String[]::new)));
          checked++;
        } catch (JedisDataException e) {
          assertThat(e).hasMessageMatching("(?i).*invalid (command|arg|number).*");
        }
      }
    }
    assertThat(checked).isGreaterThan(120);
  }

  private static CommandArguments invoke(CommandObjects commands, Method method, Object[] arguments)
      throws IllegalAccessException {
    try {
      return ((CommandObject<?>) method.invoke(commands, arguments)).getArguments();
    } catch (InvocationTargetException e) {
      return null; // The method rejects the sample arguments.
    }
  }
}
