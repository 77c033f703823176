package io.github.jedisfailover.internal.program.cli;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;

/** {@code pause} and {@code resume} in a group whose clients have a {@code downAfter} of 1 s. */
@Tag("programs")
class PauseIT {
  private static final Duration LONGER_THAN_A_FAILOVER = Duration.ofSeconds(3);
  private static final Map<String, String> WITHOUT_COPIES = Map.of("durability", "async");

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();
  private final RedisNode master = group.master();
  private final List<RedisNode> replicas = group.replicas();

  @AfterEach
  void close() {
    stage.close();
  }

  private Printed run(String command) {
    String all = group.nodes().stream().map(Object::toString).collect(Collectors.joining(","));
    return Printed.here((command + " --timeout 10s -n " + all).split(" "));
  }

  private boolean isAccepted(String runId) {
    ElectionRecord record = Register.parse(ElectionStage.setting(master)).record();
    return record != null && record.masterRunId().equals(runId);
  }

  private RedisFailoverClient startAndPause(Map<String, ?> settings) {
    RedisFailoverClient client = stage.client(settings);
    stage.awaitHealthy(client);
    client.set("order", "paid");
    group.awaitReplicated();
    Printed printed = run("pause").ends(Exit.FINE);
    assertThat(printed.out()).contains("failovers are paused");
    assertThat(printed.err().contains("Run a switchover before"))
        .as("the warning for copies")
        .isEqualTo(!settings.equals(WITHOUT_COPIES));
    awaitPausedLeader(client);
    return client;
  }

  private static void awaitPausedLeader(RedisFailoverClient client) {
    eventually().until(() -> ElectionStage.leads(client));
    eventually().until(() -> client.health().reasons().toString().contains("paused failovers"));
  }

  private void assertNoPromotion() {
    eventually()
        .pollInterval(Duration.ofMillis(250))
        .during(LONGER_THAN_A_FAILOVER)
        .until(() -> replicas.stream().allMatch(replica -> replica.role().equals("slave")));
  }

  private static boolean hasSavedPause(RedisNode node) {
    Matcher line =
        Pattern.compile(Register.SETTING + " \"?([^\"\n]*)").matcher(node.configuration());
    return line.find() && Register.parse(line.group(1)).record().paused();
  }

  @Test
  void aKilledMasterIsReplacedOnlyAfterResume() {
    RedisFailoverClient first = startAndPause(Map.of());
    assertThat(group.nodes()).allMatch(PauseIT::hasSavedPause);
    RedisFailoverClient second = stage.client();

    master.kill();
    assertNoPromotion();
    first.close();
    awaitPausedLeader(second);
    assertNoPromotion();

    assertThat(run("resume --json").ends(Exit.FINE).json().get("changed").getAsBoolean()).isTrue();
    assertThat(replicas).noneMatch(PauseIT::hasSavedPause);
    assertThat(second.getDel("order")).isEqualTo("paid");
    master.start();
    stage.awaitHealthy(second);
  }

  @Test
  void statusShowsThePauseWithoutALeader() {
    startAndPause(Map.of()).close();

    assertThat(run("status").ends(Exit.FINDINGS).out())
        .containsIgnoringWhitespaces("paused failovers");
    assertThat(run("status --json").json().getAsJsonObject("election").get("paused").getAsBoolean())
        .isTrue();
  }

  @Test
  void replicasThatAreAheadStayProtectedBeyondTheFailoverTimeout() {
    RedisFailoverClient client = startAndPause(Map.of("failoverTimeout", "1s"));

    master.empty();
    master.command("SET", "written directly", "by another client");

    eventually().until(() -> replicas.stream().noneMatch(r -> r.isReplicaOf(master.address())));

    assertNoPromotion();
    run("resume").ends(Exit.FINE);

    assertThat(client.getDel("order")).isEqualTo("paid");
  }

  @Test
  void anEmptyMasterIsNotAcceptedWhileTheOnlyReplicaWithDataIsAway() {
    RedisFailoverClient client = startAndPause(Map.of());
    master.kill();
    eventually().until(() -> replicas.stream().noneMatch(r -> r.isReplicaOf(master.address())));
    assertThat(client.get("order")).as("a read from a detached replica").isEqualTo("paid");
    master.start();
    replicas.get(0).empty();
    eventually().until(() -> client.health().reasons().toString().contains("has restarted"));

    replicas.get(1).freeze();
    String emptyProcess = master.info("server").get("run_id");
    eventually().during(LONGER_THAN_A_FAILOVER).until(() -> !isAccepted(emptyProcess));
    replicas.get(1).thaw();
    run("resume").ends(Exit.FINE);

    assertThat(client.getDel("order")).isEqualTo("paid");
  }

  @Test
  void aSwitchoverAndAManualPromotionWorkAndKeepThePause() {
    RedisFailoverClient client = startAndPause(Map.of());

    run("switchover --to " + replicas.get(0)).ends(Exit.FINE);
    eventually().until(() -> Stage.knows(client.topology(), replicas.get(0)));
    group.awaitInSync(replicas.get(0));
    awaitPausedLeader(client);
    replicas.get(0).kill();
    replicas.get(1).promote();

    assertThat(client.getDel("order")).isEqualTo("paid");
    eventually().until(() -> master.isInSyncWith(replicas.get(1).address()));
    awaitPausedLeader(client);
  }

  /** The transaction has the effect of a detachment that arrives just after the promotion. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aManualPromotionThatWasUndoneByADetachmentIsCompleted(boolean copies) {
    RedisFailoverClient client = startAndPause(copies ? Map.of() : WITHOUT_COPIES);
    master.kill();

    try (Jedis operator =
        new Jedis(replicas.get(1).address().host(), replicas.get(1).address().port())) {
      operator.sendCommand(Command.MULTI);
      operator.sendCommand(Command.REPLICAOF, "NO", "ONE");
      operator.sendCommand(Command.REPLICAOF, "127.0.0.1", "1");
      operator.sendCommand(Command.EXEC);
    }

    // With copies, the acknowledged writes decide which replica is promoted.
    List<RedisNode> eligible = copies ? replicas : List.of(replicas.get(1));
    eventually().until(() -> eligible.stream().anyMatch(r -> Stage.knows(client.topology(), r)));
    assertThat(client.getDel("order")).isEqualTo("paid");
    awaitPausedLeader(client);
  }

  /** With copies, the master may lack acknowledged writes, so a replica replaces it. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void writesContinueOnceTheMasterRestartsWithoutARoleAndWithItsData(boolean copies) {
    master.command("CONFIG", "SET", "appendonly", "yes");
    eventually().until(() -> master.info("persistence").containsKey("aof_base_size"));
    eventually().until(() -> "0".equals(master.info("persistence").get("aof_rewrite_in_progress")));
    RedisFailoverClient client = startAndPause(copies ? Map.of() : WITHOUT_COPIES);

    master.kill();
    assertNoPromotion();
    master.start("--appendonly", "yes", "--replicaof", "127.0.0.1", "1");

    assertThat(client.getDel("order")).isEqualTo("paid");
    assertThat(Stage.knows(client.topology(), master)).isEqualTo(!copies);
    awaitPausedLeader(client);
  }
}
