package io.github.jedisfailover.internal.program.cli;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.deployment.Collector;
import io.github.jedisfailover.internal.program.cli.deployment.ConnectionOptions;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentAccess;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentReader;
import io.github.jedisfailover.internal.program.cli.deployment.LeaderSettings;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The commands have the library's defaults, except that they store no marker key. */
@NullMarked
@Tag("programs")
class CommandLineDefaultsIT {
  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();
  private final String nodes =
      group.nodes().stream().map(RedisNode::toString).collect(Collectors.joining(","));
  private final String uri = "--uri=redis+failover://" + nodes;

  @AfterEach
  void close() {
    stage.close();
  }

  private static Printed run(String words) {
    return Printed.here((words + " --timeout 10s").split(" "));
  }

  @Test
  void aUriWithOnlyNodesMeansNodeElection() {
    assertThat(run("status " + uri).ends(Exit.FINDINGS).out())
        .contains("node election", "Leader: none");
    assertThat(run("doctor --sample 0 " + uri).out()).contains("no-leader");
    for (String command : List.of("switchover ", "pause ", "resume ")) {
      assertThat(run(command + uri).ends(Exit.REFUSED).err())
          .containsIgnoringWhitespaces("In a new group, start a client first");
    }
    assertThat(run("settle " + uri).ends(Exit.FINE).out()).contains("Nothing was changed");
    assertThat(group.nodes()).allMatch(node -> ElectionStage.setting(node).isEmpty());

    assertThat(run("status " + uri + "?staticNodes=true").ends(Exit.FINE).out())
        .doesNotContain("node election");
  }

  @Test
  void aUriOfASingleServerMeansNoElection() {
    RedisNode single = stage.servers().start();

    assertThat(run("status --uri=redis://" + single).ends(Exit.FINE).out())
        .doesNotContain("node election");
  }

  @Test
  void aCommandLeadsWithoutTheDetectionTimesThatTheLeaderHasTurnedOff() {
    stage.awaitHealthy(stage.client(Map.of("unreachableAfter", "off", "hungAfter", "off")));

    assertThat(detectionTimes(uri)).isEmpty();
    assertThat(detectionTimes(uri + "?hungAfter=20s")).containsExactly(ofSeconds(20));
  }

  @Test
  void aCommandLeadsWithTheLeadersDetectionTimesUnlessTheUriTurnsThemOff() {
    try (RedisFailoverClient client = defaultClient()) {
      stage.awaitHealthy(client);

      assertThat(detectionTimes(uri)).containsExactly(ofSeconds(3), ofSeconds(10));
      assertThat(detectionTimes(uri + "?unreachableAfter=off&hungAfter=off")).isEmpty();
    }
  }

  /** The recorded {@code downAfter} counts as set, so that {@code hungAfter} is off. */
  @Test
  void withoutALeaderACommandLeadsWithTheDefaultUnreachableAfter() {
    try (RedisFailoverClient client = defaultClient()) {
      stage.awaitHealthy(client);
    }
    await().until(() -> run("status " + uri).out().contains("Leader: none"));

    assertThat(detectionTimes("--nodes=" + nodes)).containsExactly(ofSeconds(3));
    run("pause " + uri + "?unreachableAfter=off&hungAfter=off").ends(Exit.FINE);
    assertThat(ElectionStage.record(group.master()).paused()).isTrue();
  }

  @Test
  void promoteStoresNothing() {
    Printed printed = run("promote " + group.replicas().get(0) + " " + uri).ends(Exit.FINE);

    assertThat(printed.out()).doesNotContain("record");
    assertOnlyProbed(group);
    assertThat(group.nodes()).allMatch(node -> ElectionStage.setting(node).isEmpty());
  }

  @Test
  void aSwitchoverWithNodeElectionStoresNoKey() {
    try (RedisFailoverClient client = defaultClient()) {
      stage.awaitHealthy(client);
      run("switchover " + uri).ends(Exit.FINE);
    }

    assertOnlyProbed(group);
  }

  @Test
  void aSwitchoverWithVotersStoresNoKey() {
    try (ReplicatedRedis redis = ReplicatedRedis.start()) {
      run("switchover --sentinels " + redis.monitorAddresses().get(0)).ends(Exit.FINE);

      assertOnlyProbed(redis.group());
    }
  }

  /** The command measures the write pause with {@code DEL}. */
  private static void assertOnlyProbed(RedisGroup group) {
    assertThat(group.nodes()).anyMatch(node -> node.calls("del") > 0);
    assertThat(group.nodes()).allSatisfy(node -> assertThat(node.calls("set")).isZero());
  }

  private RedisFailoverClient defaultClient() {
    return RedisFailoverClient.builder()
        .nodes(group.addresses())
        .startTimeout(Waits.DEFAULT)
        .build();
  }

  /** Returns the {@code unreachableAfter} and {@code hungAfter} with which a command leads. */
  private static List<Duration> detectionTimes(String deployment) {
    ConnectionOptions options =
        CommandLine.populateCommand(new ConnectionOptions(), deployment, "--timeout=10s");
    DeploymentAccess target = DeploymentReader.read(options, Map.of());
    NamedSettings named = new NamedSettings(new ClientDraft());
    try (Collector collector = new Collector(target)) {
      ElectionFacts election =
          await()
              .until(
                  () -> collector.look().activeElection().orElseThrow(),
                  seen -> !seen.hasClients() || seen.leader().hasAnnouncedSettings());
      named.add(LeaderSettings.of(target, collector, election, List.of()));
    }
    MonitorConfig monitor = named.monitor().orElseThrow();
    return Stream.concat(monitor.unreachableAfter().stream(), monitor.hungAfter().stream())
        .toList();
  }
}
