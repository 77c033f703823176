package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The nodes keep the changes of the master, and {@code status} shows them. */
@NeedsRedis7("the length of the setting")
@Tag("programs")
class HistoryIT {
  private static final String WORD = "jedis-failover-history=";

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();

  @AfterEach
  void close() {
    stage.close();
  }

  private Printed run(String command) {
    String all = group.nodes().stream().map(Object::toString).collect(Collectors.joining(","));
    return Printed.here((command + " --timeout 10s -n " + all).split(" "));
  }

  private List<JsonObject> history() {
    JsonObject election = run("status --json").json().getAsJsonObject("election");
    return election.getAsJsonArray("history").asList().stream()
        .map(JsonElement::getAsJsonObject)
        .toList();
  }

  private RedisFailoverClient start(String name) {
    RedisFailoverClient client = stage.client(Map.of("clientName", name));
    stage.awaitHealthy(client);
    return client;
  }

  private void crash(RedisFailoverClient client) {
    RedisNode old = group.master();
    old.kill();
    old.startAsReplicaOf(group.awaitMasterOtherThan(old));
    stage.awaitHealthy(client);
  }

  private static void replaceWord(RedisNode node, String replacement) {
    String setting = ElectionStage.setting(node);
    assertThat(setting).contains(WORD);
    node.command("CONFIG", "SET", Register.SETTING, setting.replaceAll(WORD + "\\S+", replacement));
    node.command("CONFIG", "REWRITE");
  }

  @Test
  void statusShowsAFailoverAndASwitchoverAfterAllClientsHaveGone() {
    Instant begun = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    RedisNode first = group.master();
    RedisFailoverClient client = start("checkout");
    assertThat(history()).isEmpty();
    crash(client);
    RedisNode second = group.master();
    assertThat(second.configuration()).as("the promotion's own rewrite").contains(WORD);
    run("switchover --to " + first).ends(Exit.FINE);
    await()
        .untilAsserted(
            () ->
                assertThat(client.dump().split("== Last changes of the master")[1].split("==")[0])
                    .containsSubsequence(
                        first + " -> " + second, "failover", second + " -> " + first));
    client.close();

    List<JsonObject> history = history();
    assertThat(history).hasSize(2);
    JsonObject failover = history.get(0);
    assertThat(failover.get("formerMaster").getAsString()).isEqualTo(first.toString());
    assertThat(failover.get("master").getAsString()).isEqualTo(second.toString());
    assertThat(failover.get("cause").getAsString())
        .startsWith("failover: the master does not answer");
    assertThat(failover.get("leader").getAsString()).startsWith("checkout");
    assertThat(Instant.parse(failover.get("time").getAsString())).isBetween(begun, Instant.now());
    assertThat(history.get(1).get("cause").getAsString()).isEqualTo("switchover");
    assertThat(run("status").out())
        .contains(failover.get("time").getAsString() + "  " + first + " -> " + second)
        .contains("switchover; led by cli")
        .doesNotContain("gap");
  }

  @Test
  void aPromotionByHandIsNotAttributedToTheClient() {
    start("first").close();
    RedisNode old = group.master();
    RedisNode next = group.replicas().get(0);
    next.promote();
    group.nodes().stream().filter(node -> !node.equals(next)).forEach(node -> node.replicaOf(next));
    group.awaitInSync(next);

    start("second");

    JsonObject change = history().get(0);
    assertThat(change.get("formerMaster").getAsString()).isEqualTo(old.toString());
    assertThat(change.get("cause").getAsString()).startsWith("promoted by another party");
  }

  @Test
  void aLeaderRestoresTheNewestCopyBesideAMissingAndADamagedOne() {
    RedisFailoverClient client = start("first");
    crash(client);
    client.close();
    List<JsonObject> before = history();
    replaceWord(group.replicas().get(0), "");
    replaceWord(group.master(), WORD + "AAAA");
    assertThat(history()).hasSize(1).isEqualTo(before);

    start("second");

    String kept =
        ElectionStage.setting(group.replicas().get(1)).replaceAll(".*(" + WORD + "\\S+).*", "$1");
    await()
        .untilAsserted(
            () ->
                assertThat(group.nodes())
                    .allMatch(node -> ElectionStage.setting(node).contains(kept)));
    assertThat(ElectionStage.setting(group.master())).containsOnlyOnce(WORD);
    assertThat(history()).isEqualTo(before);
  }

  @Test
  void lostChangesAreShownAsAGapAndStopNothing() {
    RedisFailoverClient first = start("first");
    crash(first);
    first.close();
    group.nodes().forEach(node -> replaceWord(node, WORD + "damaged!"));
    assertThat(run("status").out()).contains("(gap: changes after epoch 0");

    crash(start("second"));

    assertThat(history())
        .extracting(entry -> entry.get("gap").getAsBoolean())
        .containsExactly(true, false);
  }

  @Test
  void aNewGroupOnTheSameNodesDoesNotInheritIt() {
    RedisFailoverClient first = start("first");
    crash(first);
    first.close();
    for (RedisNode node : group.nodes()) {
      String rest = ElectionStage.setting(node).replaceAll("jedis-failover:\\S+", "");
      node.command("CONFIG", "SET", Register.SETTING, rest);
    }

    start("second");

    assertThat(history()).isEmpty();
    await()
        .until(
            () ->
                group.nodes().stream()
                    .noneMatch(node -> ElectionStage.setting(node).contains(WORD)));
  }
}
