package io.github.jedisfailover.acceptance.stalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol.Command;

/** Endless scripts block two of three nodes that have a password, so no leader can be elected. */
@NeedsRedis7("functions")
@Tag("client")
class ScriptWithoutMajorityIT {
  private static final Access ACCESS = Access.password("secret");
  private static final Map<String, String> SETTINGS = Map.of("downAfter", "3s");
  private static final String LOOP = "while true do end";
  private static final int MAX_CLIENTS = 30;
  private static final String KILL = "and no leader watches that node. Sending ";

  private final LogLines log = LogLines.from(Level.WARN);
  private final ElectionStage stage = new ElectionStage(ACCESS, servers -> servers.group(2));
  private final RedisNode master = stage.group().master();
  private final RedisNode replica = stage.group().replicas().get(0);
  private final List<Connection> programs = new ArrayList<>();
  private final List<Socket> fillers = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    for (Socket filler : fillers) {
      filler.close();
    }
    programs.forEach(Connection::close);
    stage.group().nodes().forEach(RedisNode::kill);
    stage.close();
    log.close();
  }

  @Test
  @Tag("gate")
  void aScriptAndAFunctionAreKilledAndTheMasterStays() {
    RedisFailoverClient client = start(SETTINGS);
    stage.awaitHealthy(client, stage.client(SETTINGS));

    block(master, Command.EVAL, LOOP);
    block(replica, Command.FCALL, "endless");

    assertThatTheGroupRecovers(client);
  }

  @Test
  void aClientThatStartsDuringTheScriptsKillsThemByHostName() {
    String names =
        stage.group().nodes().stream()
            .map(node -> "localhost:" + node.port())
            .collect(Collectors.joining(","));
    Map<String, String> settings = Map.of("downAfter", "3s", "nodes", names, "startTimeout", "0ms");
    start(settings).close();

    block(master, Command.FCALL, "endless");
    block(replica, Command.EVAL, LOOP);

    assertThatTheGroupRecovers(stage.client(settings));
  }

  @Test
  void nodesThatAcceptNoNewConnectionAreFreed() throws IOException {
    start(SETTINGS).close();
    for (RedisNode node : List.of(master, replica)) {
      Connection program = connect(node);
      program.executeCommand(limit(Integer.toString(MAX_CLIENTS)));
      program.sendCommand(Command.EVAL, LOOP, "0");
      program.sendCommand(limit("10000"));
      program.getMany(0);
      await().until(() -> node.output().contains("Slow script detected"));
    }
    RedisFailoverClient client = stage.client(Map.of("downAfter", "6s", "startTimeout", "0ms"));
    await().until(() -> !log.with("BUSY").isEmpty()); // It has its monitoring connections now.
    for (int i = 0; i < MAX_CLIENTS; i++) {
      fillers.add(new Socket(master.address().host(), master.port()));
      fillers.add(new Socket(replica.address().host(), replica.port()));
    }
    // With new connections alone, the client needs more than a minute.
    await()
        .atMost(Duration.ofSeconds(40))
        .until(
            () -> Stream.of(master, replica).allMatch(n -> n.output().contains("killed by user")));

    assertThatTheGroupRecovers(client);
  }

  @Test
  void theMasterIsReplacedIfItsScriptHasWrittenAndTheOtherOneIsKilled() {
    RedisFailoverClient client = start(SETTINGS);

    block(master, Command.EVAL, "redis.call('set', 'lost', 1) " + LOOP);
    block(replica, Command.EVAL, LOOP);

    assertThat(client.incr("n")).isEqualTo(2);
    assertThat(log.with("UNKILLABLE")).singleElement().asString().contains("SHUTDOWN NOSAVE");
  }

  @Test
  void aMissingPermissionIsReported() {
    start(SETTINGS);
    stage.group().nodes().forEach(node -> node.command("ACL", "SETUSER", "default", "-script"));

    block(master, Command.EVAL, LOOP);
    block(replica, Command.EVAL, LOOP);

    await().until(() -> log.with("Grant +script|kill to the monitor's user").size() == 2);
  }

  private void assertThatTheGroupRecovers(RedisFailoverClient client) {
    assertThat(client.incr("n")).isEqualTo(2);
    await().ignoreExceptions().until(() -> "PONG".equals(replica.command("PING")));
    assertThat(log.with(KILL)).isNotEmpty();
    assertThat(stage.group().replicas())
        .noneMatch(node -> node.output().contains("MASTER MODE enabled"));
  }

  private RedisFailoverClient start(Map<String, String> settings) {
    for (RedisNode node : stage.group().nodes()) {
      node.command("CONFIG", "SET", "busy-reply-threshold", "100");
    }
    master.command(
        "FUNCTION",
        "LOAD",
        "#!lua name=loops\nredis.register_function{function_name='endless', flags={'no-writes'},"
            + " callback=function() %s end}".formatted(LOOP));
    RedisFailoverClient client = stage.client(settings);
    await().until(() -> ElectionStage.leads(client));
    client.incr("n");
    stage.group().awaitReplicated();
    return client;
  }

  private static CommandArguments limit(String clients) {
    return new CommandArguments(Command.CONFIG).addObjects("SET", "maxclients", clients);
  }

  private Connection connect(RedisNode node) {
    Connection program =
        new Connection(
            new HostAndPort(node.address().host(), node.port()), ACCESS.client().build());
    programs.add(program);
    return program;
  }

  private void block(RedisNode node, Command call, String script) {
    Connection program = connect(node);
    program.sendCommand(call, script, "0");
    program.getMany(0); // This sends the command without waiting for its reply.
    await().until(() -> node.output().contains("Slow script detected"));
  }
}
