package io.github.jedisfailover.acceptance.stalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.ProductionAccess;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol.Command;

/** Another program runs an endless script on a master that has a password. */
@NeedsRedis7("functions")
class EndlessScriptIT {
  private static final Access ACCESS = Access.password("secret");

  /** Executes about 1,000 instructions in 35 ms, and spends the rest of that time in C code. */
  private static final String SLOW_LOOP =
      """
      local function now() local t = redis.call('time') return t[1] + t[2] / 1e6 end
      local text, due = string.rep('a', 2000), now()
      while true do
        due = due + 0.035
        while now() < due do string.find(text, '.-b') end
        for i = 1, 950 do end
      end""";

  private final ElectionStage stage = new ElectionStage(ACCESS, servers -> servers.group(2));
  private final RedisNode master = stage.group().master();
  private final List<RedisNode> replicas = stage.group().replicas();
  private final Connection program =
      new Connection(
          new HostAndPort(master.address().host(), master.port()), ACCESS.client().build());
  private Duration downAfter = Duration.ofSeconds(2);
  private Runnable closeVoters = () -> {};

  enum Monitors {
    LEADER,
    /** The leader is elected during the script, and has the ACL user that init writes. */
    NEW_LEADER,
    VOTERS
  }

  @AfterEach
  void close() {
    closeVoters.run();
    program.close();
    master.kill();
    stage.close();
  }

  @ParameterizedTest
  @CsvSource({"LEADER, EVAL", "NEW_LEADER, FCALL", "VOTERS, FCALL"})
  void theMasterIsReplacedIfTheScriptHasWritten(Monitors monitors, Command call) {
    RedisFailoverClient client = run(monitors, call, "redis.call('set', 'lost', 1)", 100);

    await().until(() -> replicas.stream().anyMatch(node -> Stage.knows(client.topology(), node)));

    assertThat(client.incr("n")).isEqualTo(2);
    assertThat(replicas).noneMatch(node -> node.output().contains("Retrying with SYNC"));
  }

  @ParameterizedTest
  @CsvSource({
    "LEADER, FCALL, 1800",
    "NEW_LEADER, EVAL, 100",
    "NEW_LEADER, FCALL, 1800",
    "VOTERS, EVAL, 1500"
  })
  void theMasterStaysIfTheScriptCanBeKilled(Monitors monitors, Command call, int threshold) {
    RedisFailoverClient client = run(monitors, call, "", threshold);

    assertThatTheMasterStays(client);
  }

  /** Redis serves clients only at every 100,000th Lua instruction, here every 3.5 s. */
  @ParameterizedTest
  @EnumSource(names = {"LEADER", "VOTERS"})
  void theMasterStaysIfAKillableScriptRarelyLetsItReply(Monitors monitors) {
    downAfter = Duration.ofSeconds(6);
    RedisFailoverClient client = run(monitors, Command.EVAL, SLOW_LOOP, 100);

    assertThatTheMasterStays(client);
  }

  private void assertThatTheMasterStays(RedisFailoverClient client) {
    await().ignoreExceptions().until(() -> "PONG".equals(master.command("PING")));
    Readiness.await(stage.group(), client);

    assertThat(client.incr("n")).isEqualTo(2);
    assertThat(replicas).noneMatch(node -> node.output().contains("MASTER MODE enabled"));
  }

  /** Starts the monitors and the script, and returns a client once the master replies BUSY. */
  private RedisFailoverClient run(Monitors monitors, Command call, String first, int threshold) {
    RedisFailoverClient client = monitors == Monitors.VOTERS ? startVoters() : startLeader();
    RedisFailoverClient survivor = monitors == Monitors.NEW_LEADER ? startFollower(client) : client;
    String body = first + " while true do end";
    master.command("CONFIG", "SET", "busy-reply-threshold", Integer.toString(threshold));
    master.command(
        "FUNCTION",
        "LOAD",
        "#!lua name=loops\nredis.register_function('endless', function() " + body + " end)");
    client.incr("n");
    stage.group().awaitReplicated();
    program.sendCommand(call, call == Command.FCALL ? "endless" : body, "0");
    program.getMany(0); // This sends the command without waiting for its reply.
    if (monitors == Monitors.NEW_LEADER) {
      client.close();
    }
    await().until(() -> master.output().contains("Slow script detected"));
    return survivor;
  }

  private RedisFailoverClient startLeader() {
    RedisFailoverClient client = stage.client(Map.of("downAfter", downAfter));
    stage.awaitHealthy(client);
    return client;
  }

  private RedisFailoverClient startFollower(RedisFailoverClient leader) {
    for (RedisNode node : stage.group().nodes()) {
      node.command("ACL", ("SETUSER " + monitorOfTheSample()).split(" "));
    }
    RedisFailoverClient client =
        stage.client(
            Map.of(
                "downAfter",
                downAfter,
                "monitorUser",
                "monitor",
                "monitorPassword",
                "monitor-secret"));
    stage.awaitHealthy(leader, client);
    return client;
  }

  private static String monitorOfTheSample() {
    return linesOf(ProductionAccess.SAMPLE.resolve("users.acl")).stream()
        .filter(line -> line.startsWith("user monitor "))
        .map(line -> line.substring("user ".length()))
        .findFirst()
        .orElseThrow();
  }

  private RedisFailoverClient startVoters() {
    LocalMonitors voters = LocalMonitors.start(stage.servers(), stage.group(), downAfter);
    closeVoters = voters::close;
    RedisFailoverClient client =
        RedisFailoverClient.builder()
            .nodes(stage.group().addresses())
            .monitor(voters.first())
            .clientConfig(ACCESS.client().build())
            .callTimeout(Waits.DEFAULT)
            .build();
    closeVoters =
        () -> {
          client.close();
          voters.close();
        };
    Readiness.await(stage.group(), voters);
    return client;
  }
}
