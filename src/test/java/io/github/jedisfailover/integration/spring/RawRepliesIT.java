package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.DefaultServer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.data.redis.connection.RedisConnection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;

/** Covers raw replies from a manually created factory, whose client may use RESP3. */
class RawRepliesIT {
  /** None of these commands changes data that another one reads. */
  private static final List<String> COMMANDS =
      Stream.of(
              "HGETALL h",
              "HRANDFIELD h 1 WITHVALUES",
              "SMEMBERS s",
              "ZRANGE z 0 -1 WITHSCORES",
              "ZREVRANGEBYSCORE z +inf -inf WITHSCORES",
              "ZUNION 1 z WITHSCORES",
              "ZSCORE z half",
              "ZSCORE z most",
              "ZMPOP 1 none MIN",
              "ZADD z XX INCR 0 half",
              "XRANGE x - +",
              "XREAD STREAMS x 0",
              "XINFO STREAM x",
              "LCS a b IDX",
              "CONFIG GET maxmemory*",
              "COMMAND INFO get",
              "ACL GETUSER default",
              "FUNCTION STATS",
              "INFO cluster",
              "GET none")
          .filter(line -> DefaultServer.hasCommand(line.split(" ")[0]))
          .toList();

  private static RedisServers servers;
  private static RedisNode node;

  /** The client types that the factory accepts. */
  enum Given {
    CLIENT(RedisFailover::failoverClient),
    VIEW(failover -> failover.failoverClient().reading(ReadFrom.MASTER)),
    SESSION(failover -> failover.failoverClient().session()),
    GENUINE(RedisFailover::redisClient);

    private final Function<RedisFailover, UnifiedJedis> of;

    Given(Function<RedisFailover, UnifiedJedis> of) {
      this.of = of;
    }
  }

  @BeforeAll
  static void fill() {
    servers = RedisServers.open();
    node = servers.start();
    Stream.of(
            "HSET h f v",
            "SADD s m",
            "ZADD z 0.5 half 7 whole inf most",
            "XADD x 1-1 f v",
            "MSET a ohmytext b mynewtext")
        .map(text -> text.split(" "))
        .forEach(words -> node.command(words[0], Arrays.copyOfRange(words, 1, words.length)));
  }

  @AfterAll
  static void end() {
    servers.close();
  }

  private static RedisFailover speaking(RedisProtocol protocol) {
    return RedisFailover.builder()
        .nodes(node.address())
        .clientConfig(DefaultJedisClientConfig.builder().protocol(protocol).build())
        .build();
  }

  @ParameterizedTest
  @EnumSource(Given.class)
  void rawResp3RepliesAreConvertedToResp2(Given given) {
    try (RedisFailover two = speaking(RedisProtocol.RESP2);
        RedisFailover three = speaking(RedisProtocol.RESP3)) {
      List<String> expected = replies(given.of.apply(two));
      assertThat(replies(given.of.apply(three))).isEqualTo(expected);
      assertThat(expected).hasSize(3 * COMMANDS.size()).contains("HGETALL h: [f, v]");
    }
  }

  private static List<String> replies(UnifiedJedis client) {
    RedisConnection connection = connection(client);
    List<String> all = new ArrayList<>();
    COMMANDS.forEach(c -> all.add(c + ": " + text(run(connection, c))));
    connection.openPipeline();
    COMMANDS.forEach(c -> run(connection, c));
    connection.closePipeline().forEach(reply -> all.add(text(reply)));
    connection.multi();
    COMMANDS.forEach(c -> run(connection, c));
    connection.exec().forEach(reply -> all.add(text(reply)));
    connection.close();
    return all;
  }

  private static RedisConnection connection(UnifiedJedis client) {
    FailoverConnectionFactory factory = new FailoverConnectionFactory(client);
    factory.afterPropertiesSet();
    factory.start();
    return factory.getConnection();
  }

  private static Object run(RedisConnection connection, String command) {
    byte[][] arguments =
        Stream.of(command.split(" "))
            .skip(1)
            .map(word -> word.getBytes(StandardCharsets.UTF_8))
            .toArray(byte[][]::new);
    return connection.execute(command.split(" ")[0], arguments);
  }

  private static String text(Object reply) {
    if (reply instanceof List<?> list) {
      return list.stream().map(RawRepliesIT::text).toList().toString();
    }
    return reply instanceof byte[] bytes
        ? new String(bytes, StandardCharsets.UTF_8)
        : String.valueOf(reply);
  }

  /** Spring's repositories and sessions read the server configuration at startup. */
  @Test
  void configGetAndDbSizeWorkOverResp3() {
    try (RedisFailover failover = speaking(RedisProtocol.RESP3)) {
      RedisConnection connection = connection(failover.failoverClient());
      assertThat(connection.serverCommands().getConfig("maxmemory-p*"))
          .isEqualTo(Map.of("maxmemory-policy", "noeviction"));
      assertThat(connection.serverCommands().dbSize()).isEqualTo(6);
    }
  }
}
