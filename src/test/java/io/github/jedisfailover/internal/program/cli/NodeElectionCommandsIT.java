package io.github.jedisfailover.internal.program.cli;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import com.google.gson.JsonObject;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.deployment.ConnectionOptions;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** The commands find node election from the address of one node, and lead it if they must. */
@Tag("programs")
class NodeElectionCommandsIT {
  private static final Map<String, ?> ORDERS =
      Map.of("masterName", "orders", "downAfter", "20s", "copies", 1);

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();
  private final RedisNode master = group.master();
  private final RedisNode first = group.replicas().get(0);
  private final RedisNode second = group.replicas().get(1);

  @TempDir private Path saved;

  @AfterEach
  void close() {
    stage.close();
  }

  private static Printed run(RedisNode given, String words) {
    return Printed.here((words + " --timeout 10s --nodes " + given).split(" "));
  }

  private static List<String> findings(RedisNode given) {
    return run(given, "doctor --json --sample 0")
        .json()
        .getAsJsonArray("findings")
        .asList()
        .stream()
        .map(finding -> finding.getAsJsonObject().get("rule").getAsString())
        .toList();
  }

  private static JsonObject election(Printed status) {
    return status.json().getAsJsonObject("election");
  }

  private static String register(JsonObject election, RedisNode node) {
    return election.getAsJsonObject("registers").get(node.toString()).getAsString();
  }

  @Test
  void aHealthyGroupIsShownAndSwitchedOver() {
    RedisFailoverClient client = stage.client(ORDERS);
    stage.awaitHealthy(client);
    client.durable().set("order", "paid");
    long term = record(master).term();

    assertThat(run(first, "status").ends(Exit.FINE).out())
        .startsWith("orders: master " + master + ", epoch 0, node election")
        .containsPattern(second + " +valid +yes")
        .containsPattern("Leader: 127.0.0.1:\\d+\\RParticipants: 1\\R")
        .contains("Record: term " + term + ", copies 1, committed");
    assertThat(findings(first))
        .contains("members-on-one-host", "start-role-unseen")
        .doesNotContain("unmonitored", "no-leader", "election-unseen");
    assertThat(run(first, "promote " + first).ends(Exit.REFUSED).err()).contains("node election");
    assertThat(run(first, "settle " + first).ends(Exit.REFUSED).err()).contains("is running");
    assertThat(run(first, "status -m other").ends(Exit.FINDINGS).out())
        .containsPattern(master + " +foreign");
    assertThat(run(first, "switchover -m other").ends(Exit.USAGE).err()).contains("'orders'");
    assertThat(record(master).term()).isEqualTo(term);

    try (Jedis stale = new Jedis(master.address().host(), master.port())) {
      String id = Long.toString(stale.clientId());
      JsonObject change = run(first, "switchover --json --to " + second).ends(Exit.FINE).json();
      assertThat(change.get("to").getAsString()).isEqualTo(second.toString());
      assertThat(change.get("gapMillis").isJsonNull()).isFalse();
      assertThat((String) master.command("CLIENT", "LIST", "ID", id)).isEmpty();
    }
    assertThat(List.of(master, first)).allMatch(node -> node.isReplicaOf(second.address()));
    stage.awaitHealthy(client);
    assertThat(client.durable().setGet("order", "shipped")).isEqualTo("paid");
  }

  @Test
  void aSwitchoverToTheMasterIsExplainedOnlyInText() {
    stage.awaitHealthy(stage.client(ORDERS));
    assertThat(run(first, "switchover --to " + master).ends(Exit.REFUSED).err())
        .contains(master + " is already the master")
        .doesNotContain("NOGOODSLAVE");
    JsonObject json = run(first, "switchover --json --to " + master).ends(Exit.REFUSED).json();
    assertThat(json.get("error").getAsString()).contains("NOGOODSLAVE");
  }

  @Test
  void statusShowsWhichNodesSaveTheirState() {
    second.command("CONFIG", "SET", "ignore-warnings", "jedis-failover-rewrite=no");
    stage.awaitHealthy(stage.client(ORDERS));

    eventually()
        .untilAsserted(
            () ->
                assertThat(run(first, "status").out())
                    .containsPattern(first + " +valid +yes +yes")
                    .containsPattern(second + " +valid +yes +no"));
    JsonObject saved =
        run(first, "status --json").json().getAsJsonObject("election").getAsJsonObject("saved");
    assertThat(saved.get(first.toString()).getAsBoolean()).isTrue();
    assertThat(saved.get(second.toString()).getAsBoolean()).isFalse();
  }

  @Test
  void theLeadersSettingsAreShownAndOnlyAClientWithOthersCausesAWarning() {
    try (LogLines log = LogLines.from(Level.WARN)) {
      stage.awaitHealthy(
          stage.client(
              Map.of("downAfter", "20s", "restartGrace", "1500ms", "unreachableAfter", "15s")));
      first.command("CONFIG", "SET", "repl-diskless-load", "swapdb");

      eventually()
          .untilAsserted(
              () ->
                  assertThat(run(first, "status").out())
                      .contains(
                          "Leader's settings: downAfter=20s",
                          "restartGrace=1500ms",
                          "unreachableAfter=15s"));
      assertThat(findings(first)).contains("diskless-load").doesNotContain("modules-rewritten");
      run(first, "settle --force --save-to " + saved + " " + master).ends(Exit.FINE);
      assertThat(log.with("failover settings")).isEmpty();

      stage.client(Map.of("downAfter", "7s"));
      eventually()
          .untilAsserted(
              () ->
                  assertThat(log.with("failover settings"))
                      .anyMatch(
                          line -> line.contains("downAfter=7s") && line.contains("downAfter=20s")));
    }
  }

  @Test
  void copiedElectionStateDoesNotDirectACommandToTheOriginalGroup() {
    stage.awaitHealthy(stage.client(ORDERS));
    RedisNode copy = stage.servers().group(2).master();
    copy.command("CONFIG", "SET", Register.SETTING, ElectionStage.setting(master));

    for (String command : List.of("switchover", "settle --force --save-to " + saved + " " + copy)) {
      assertThat(run(copy, command).ends(Exit.USAGE).err()).contains("was copied");
    }
    assertThat(group.masters()).containsExactly(master);
  }

  @Test
  void aRestartedMemberThatIsGivenByItsHostNameIsNoCopy() {
    stage.client(ORDERS).close();
    String state = ElectionStage.setting(first);
    first.kill();
    first.start("--replicaof", "127.0.0.1", "1").command("CONFIG", "SET", Register.SETTING, state);

    Printed status =
        Printed.here(
            "status", "--json", "--timeout", "10s", "--nodes", "localhost:" + first.port());
    assertThat(register(election(status), master)).isEqualTo("valid");
  }

  @Test
  void aMasterIsForcedWithoutAMajority() {
    RedisFailoverClient client = stage.client(ORDERS);
    stage.awaitHealthy(client);
    client.set("order", "paid");
    group.awaitReplicated();
    second.kill();
    eventually()
        .untilAsserted(
            () ->
                assertThat(election(run(first, "status --json")).get("obstacles").toString())
                    .contains("If the master fails now"));
    master.kill();

    assertThat(findings(first)).contains("no-master", "too-few-registers");
    run(first, "switchover").ends(Exit.REFUSED);
    assertThat(run(first, "settle").ends(Exit.FINE).out())
        .contains("Too few nodes respond", "settle " + first + " -n " + first + " -m orders");
    assertThat(first.role()).isNotEqualTo("master");

    run(first, "settle " + first + " --save-to " + saved).ends(Exit.FINE);
    assertThat(record(first).copies()).isEqualTo(1);
    assertThat(record(first).downAfterMillis()).isEqualTo(20_000);
    assertThat(record(first).group().replicas()).contains(master.address(), second.address());
    assertThat(client.get("order")).isEqualTo("paid");
    second.startAsReplicaOf(first); // A write needs a replica.
    assertThat(client.setGet("order", "shipped")).isEqualTo("paid");
  }

  @Test
  void theCommandsOwnLeaderDoesNotOverwriteTheChosenNodeFirst() {
    RedisNode reader = stage.servers().start();
    reader.replicaOf(master);
    try (RedisFailoverClient client = stage.client()) {
      second.command("CONFIG", "SET", "rdb-del-sync-files", "no");
      client.set("order", "restored");
      group.awaitReplicated();
      second.command("SAVE");
      client.set("order", "corrupt");
      eventually().until(() -> record(master).group().nodes().record().members().size() == 3);
      stage.group().awaitReplicated();
    }
    master.kill();
    second.kill();
    second.start();

    run(first, "settle " + second + " --save-to " + saved).ends(Exit.FINE);

    assertThat(List.of(first, second, reader))
        .allSatisfy(node -> assertThat(node.command("GET", "order")).isEqualTo("restored"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMasterIsForcedWithoutAnyRegister(boolean byUri) {
    Printed unmanaged = run(first, "status --json").ends(Exit.FINE);
    assertThat(unmanaged.json().has("election")).isFalse();
    assertThat(run(first, "switchover").ends(Exit.USAGE).err()).contains("needs --sentinels");
    assertThat(run(first, "settle " + first).ends(Exit.USAGE).err()).contains("--node-election");
    group.nodes().forEach(node -> node.command("REPLICAOF", "NO", "ONE"));
    first.command("SET", "order", "paid");
    second.command("SET", "order", "lost");

    String nodes = master + "," + first + "," + second;
    Printed.here(
            "settle",
            first.toString(),
            "-n",
            nodes,
            "-m",
            "orders",
            byUri ? "--uri=redis+failover://" + nodes : "--node-election",
            "--save-to",
            saved.toString())
        .ends(Exit.FINE);

    assertThat(saved).isDirectoryContaining("glob:**.resp");
    assertThat(second.command("GET", "order")).isEqualTo("paid");
    assertThat(record(master).members().all()).containsExactlyInAnyOrder(group.addresses());
    assertThat(stage.client(ORDERS).durable().setGet("order", "shipped")).isEqualTo("paid");
  }

  @Test
  void unusableRegistersAndMissingPermissionsAreReported() {
    try (RedisFailoverClient client = stage.client()) {
      stage.awaitHealthy(client);
    }
    first.command("CONFIG", "SET", Register.SETTING, "jedis-failover:1:garbage");
    second.command("CONFIG", "SET", Register.SETTING, ElectionStage.setting(master));

    eventually()
        .untilAsserted(
            () -> assertThat(findings(master)).contains("no-leader", "register-damaged"));
    JsonObject election = election(run(master, "status --json").ends(Exit.FINDINGS));
    assertThat(List.of(master, first, second))
        .extracting(node -> register(election, node))
        .containsExactly("valid", "damaged", "hint");
    assertThat(election.get("committed").getAsBoolean()).isFalse();

    group
        .nodes()
        .forEach(node -> node.command("ACL", "SETUSER", "viewer", "on", ">secret", "+info"));
    Map<String, String> password = Map.of(ConnectionOptions.PASSWORD, "secret");
    String[] status = {"status", "-n", master.toString(), "--user", "viewer"};
    assertThat(Printed.here(password, status).ends(Exit.FINE).err()).contains("+config|get");
    group.nodes().forEach(node -> node.command("ACL", "SETUSER", "viewer", "+config"));
    assertThat(Printed.here(password, status).out())
        .contains("Leader: unknown", "Participants: unknown", "NOPERM");

    group.nodes().forEach(node -> node.command("ACL", "SETUSER", "viewer", "-config"));
    String uri =
        "redis+failover://viewer:secret@" + master + "?monitorUser=default&monitorPassword=any";
    for (String mode : List.of("", "&election=nodes", "&preset=recommended")) {
      assertThat(Printed.here("status", "--uri", uri + mode).out()).contains("Leader: none");
    }
    assertThat(Printed.here("status", "--uri", uri + "&staticNodes=true").out())
        .doesNotContain("Leader: none");
  }
}
