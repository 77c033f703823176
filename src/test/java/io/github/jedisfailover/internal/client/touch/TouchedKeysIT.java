package io.github.jedisfailover.internal.client.touch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/** Compares the rule with the keys whose LFU counter each read-only command raises on a server. */
class TouchedKeysIT {
  /** A letter stands for the type: string, set, sorted set, hash or stream. */
  private static final List<String> KEYS =
      List.of("a1", "a2", "s1", "s2", "z1", "z2", "h1", "x1", "x2");

  /** Each other command gets a string key and numbers. A wrong type is found after the lookup. */
  private static final String EXAMPLES =
      """
      MGET a1 missing a2|EXISTS a1 a2|TOUCH a1 a2|LCS a1 a2 LEN|PFCOUNT a1|SDIFF s1 s2|SINTER s1 s2
      SUNION s1 s2|SINTERCARD 2 s1 s2 LIMIT 1|SDIFFCARD 2 s1 s2|SUNIONCARD 2 s1 s2
      ZDIFF 2 z1 z2|ZINTER 2 z1 z2 WITHSCORES|ZUNION 2 z1 z2|ZINTERCARD 2 z1 z2|HGET h1 a1
      OBJECT ENCODING a1|OBJECT REFCOUNT a1|MEMORY USAGE a1|XINFO STREAM x1|XINFO GROUPS x1
      XREAD COUNT 1 STREAMS x1 x2 0 0|XPENDING x1 g|ZRANGEBYLEX z1 - +|ZREVRANGEBYLEX z1 + -
      ZLEXCOUNT z1 - +|HTTL h1 FIELDS 1 f|HPTTL h1 FIELDS 1 f|HEXPIRETIME h1 FIELDS 1 f
      HPEXPIRETIME h1 FIELDS 1 f|EVAL_RO return(redis.call('GET',KEYS[1])) 1 a1 a2
      FCALL_RO first 1 a1 a2|EVALSHA_RO 0 0 a1|ARGREP a1 0 1 EXACT v|AROP a1 0 1 SUM
      VRANGE a1 - +
      """;

  private static CommandArguments raw(List<String> words) {
    byte[] name = words.get(0).getBytes(UTF_8);
    return new CommandArguments(() -> name).addObjects(words.subList(1, words.size()));
  }

  private static List<String> named(CommandArguments read, Object reply) {
    List<String> keys = new ArrayList<>();
    TouchedKeys.forEach(read, reply, key -> keys.add(new String(key, UTF_8)));
    return keys;
  }

  @Test
  void theRuleNamesTheKeysThatTheServerTouches() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start("--maxmemory-policy", "allkeys-lfu");
      try (Jedis redis = new Jedis(node.address().host(), node.port())) {
        redis.configSet("lfu-log-factor", "0");
        redis.configSet("lfu-decay-time", "0");
        List<List<String>> reads = reads(redis);
        assertThat(reads).hasSizeGreaterThan(70);
        if (reads.stream().anyMatch(read -> read.contains("FCALL_RO"))) {
          redis.functionLoad(
              "#!lua name=reads\nredis.register_function{function_name='first', flags={'no-writes'},"
                  + " callback=function(keys) return redis.call('GET', keys[1]) end}");
        }
        SoftAssertions.assertSoftly(softly -> reads.forEach(read -> compare(redis, read, softly)));
      }
    }
  }

  private static List<List<String>> reads(Jedis redis) {
    Map<String, List<?>> known = new TreeMap<>();
    for (Object entry : (List<?>) redis.sendCommand(Command.COMMAND)) {
      List<?> command = (List<?>) entry;
      known.put(Connections.text(command.get(0)).toUpperCase(Locale.ROOT), command);
    }
    List<List<String>> reads = new ArrayList<>();
    Arrays.stream(EXAMPLES.split("[|\n]"))
        .map(example -> List.of(example.split(" ")))
        .filter(words -> known.containsKey(words.get(0)))
        .forEach(reads::add);
    reads.forEach(words -> known.remove(words.get(0)));
    // These commands are never sent to a replica, although some servers flag them as read-only.
    known.keySet().removeAll(Set.of("STRALGO", "PFDEBUG", "CLUSTERSCAN"));
    known.forEach(
        (name, command) -> {
          if (Connections.texts(command.get(2)).contains("readonly")) {
            List<String> words = new ArrayList<>(List.of(name, "a1"));
            int arity = Math.abs(((Long) command.get(1)).intValue());
            words.addAll(Collections.nCopies(Math.max(0, arity - 2), "1"));
            reads.add(words.subList(0, arity));
          }
        });
    return reads;
  }

  private static void compare(Jedis redis, List<String> words, SoftAssertions softly) {
    redis.flushAll();
    redis.mset("a1", "v", "a2", "v");
    for (String number : List.of("1", "2")) {
      redis.sadd("s" + number, "m");
      redis.zadd("z" + number, 1, "m");
      redis.sendCommand(Command.XADD, "x" + number, "*", "f", "v");
    }
    redis.hset("h1", "f", "v");
    List<Long> before = KEYS.stream().map(redis::objectFreq).toList();
    Object reply;
    try {
      reply = redis.getConnection().executeCommand(raw(words));
    } catch (JedisDataException e) {
      reply = e;
    }
    List<String> touched =
        KEYS.stream().filter(key -> redis.objectFreq(key) > before.get(KEYS.indexOf(key))).toList();
    softly.assertThat(named(raw(words), reply)).as("%s: %s", words, reply).isEqualTo(touched);
  }

  @Test
  void theKeysOfModulesAreFoundByPosition() {
    assertThat(named(raw(List.of("json.mget", "a", "b", "$")), "")).containsExactly("a", "b");
    assertThat(named(raw(List.of("JSON.GET", "a", "$")), "")).containsExactly("a");
    assertThat(named(raw(List.of("FT.SEARCH", "index", "*")), "")).isEmpty();
    assertThat(named(raw(List.of("TS.MGET", "FILTER", "a=b")), "")).isEmpty();
  }

  @Test
  void aCommandThatWasReducedToItsKeysKeepsThemAll() {
    assertThat(named(new CommandArguments(Command.ZUNION).key("a").key("b"), ""))
        .containsExactly("a", "b");
    assertThat(named(new CommandArguments(Command.EXISTS).key("a"), "")).isEmpty();
  }
}
