package io.github.jedisfailover.internal.program.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/**
 * The user {@code app} from {@code init} runs the commands that common libraries send. {@code
 * RetryVerdictsIT} tests the same user with retried writes.
 */
class AppUserIT {
  /** Each line is one command. A subscription lasts only as long as its connection. */
  private static final Map<String, String> LIBRARIES =
      Map.of(
          "Spring Integration's locks, stores and adapters",
          """
          PSUBSCRIBE locks-channel:*
          SUBSCRIBE sales
          PUBLISH sales message
          SET lock owner NX PX 60000
          SETNX metadata value
          GETDEL metadata
          UNLINK lock
          KEYS MESSAGE_GROUP_*
          RPUSH queue a b c d e
          LPUSH queue f
          LRANGE queue 0 -1
          LTRIM queue 0 9
          LLEN queue
          RPOP queue
          BRPOP queue 1
          BLPOP queue 1
          ZINCRBY scores 1 a
          HSETNX properties a b
          XADD stream * a b
          XGROUP CREATE stream group 0 MKSTREAM
          XREADGROUP GROUP group consumer STREAMS stream >
          XACK stream group 1-1
          """,
          "ShedLock",
          """
          SET job-lock:default:job owner NX PX 60000
          SET job-lock:default:job owner XX PX 60000
          DEL job-lock:default:job
          """,
          "Bucket4j",
          """
          GET bucket
          DEL bucket
          """,
          "Spring Session",
          """
          SUBSCRIBE __keyevent@0__:del __keyevent@0__:expired
          PSUBSCRIBE spring:session:event:0:created:*
          PUBLISH spring:session:event:0:created:id message
          HMSET session a b
          HGETALL session
          PEXPIRE session 60000
          PEXPIREAT session 9999999999999
          PERSIST session
          RENAME session renamed
          EXISTS renamed
          APPEND expires a
          SADD index a
          SMEMBERS index
          SREM index a
          ZADD expirations 1 a
          ZREVRANGEBYSCORE expirations 2 0 LIMIT 0 100
          ZREM expirations a
          """,
          "Spring Data's listeners for keyspace events",
          """
          PSUBSCRIBE __keyevent@* __keyevent@*__:expired
          """);

  /** The calls in the scripts of those libraries, and of Spring Cloud Gateway's rate limiter. */
  private static final List<String> SCRIPT_CALLS =
      List.of(
          "TIME",
          "SET key value NX PX 60000",
          "GET key",
          "PEXPIRE key 60000",
          "PSETEX key 60000 value",
          "SETEX key 60 value",
          "UNLINK key",
          "DEL key",
          "PUBLISH locks-channel:locks:key key");

  private static final String UNUSUAL = "it's\"(a)\\$1{{name}}";

  private final RedisServers servers = RedisServers.open();
  private RedisNode server;
  private String password;

  @AfterEach
  void stop() {
    servers.close();
  }

  @BeforeEach
  void start() throws IOException {
    assumeFalse(servers.binary().version().startsWith("6."), "Redis 6 has no selectors");
    Path output = servers.scratch("init");
    Printed.here(
            "init",
            "--name=shop",
            "--nodes=a,b,c",
            "--output=" + output,
            "--channels=sales, locks-channel:*",
            "--channels=" + UNUSUAL)
        .ends(0);
    Path file = output.resolve("a/users.acl");
    password = UsersFile.read(file).password("app");
    // The test kit is the default user.
    Files.writeString(file, Files.readString(file).replace("off resetpass", "on nopass"));
    server = servers.start("--aclfile", file.toString());
  }

  private Object send(String command) {
    String[] words = command.split(" ");
    try (Jedis app = connect()) {
      return app.sendCommand(
          () -> words[0].getBytes(StandardCharsets.UTF_8),
          Arrays.copyOfRange(words, 1, words.length));
    }
  }

  private Jedis connect() {
    return new Jedis(
        new HostAndPort(server.address().host(), server.port()),
        DefaultJedisClientConfig.builder()
            .user("app")
            .password(password)
            .timeoutMillis(30_000)
            .build());
  }

  @Test
  void librariesHaveTheirPermissions() {
    LIBRARIES.forEach(
        (library, commands) ->
            commands
                .lines()
                .forEach(
                    command ->
                        assertThatCode(() -> send(command))
                            .as("%s: %s", library, command)
                            .doesNotThrowAnyException()));
    try (Jedis app = connect()) {
      String script = "return redis.call(unpack(ARGV))";
      String sha = app.scriptLoad(script);
      for (String call : SCRIPT_CALLS) {
        app.eval(script, 0, call.split(" "));
        app.evalsha(sha, 0, call.split(" "));
      }
    }
    assertThat(server.command("ACL", "LOG")).isEqualTo(List.of());
  }

  @Test
  void aPatternStaysOneRuleAndGrantsNothingElse() {
    send("PSUBSCRIBE " + UNUSUAL);
    for (String command :
        List.of(
            "CONFIG GET maxmemory",
            "CONFIG SET maxmemory 0",
            "PUBLISH other a",
            "PSUBSCRIBE sal*")) {
      assertThatThrownBy(() -> send(command)).as(command).hasMessageStartingWith("NOPERM");
    }
    for (String channel : ElectionChannels.ALL) {
      assertThatThrownBy(() -> send("PUBLISH " + channel + " a")).hasMessageStartingWith("NOPERM");
    }
  }
}
