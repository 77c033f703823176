package io.github.jedisfailover.acceptance.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.docs.DocumentedCommand;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the chart's servers before the first election, so without an application or monitor. */
@Tag("alone")
@Tag("deploy")
class HelmPodsIT {
  private static final String FIRST = "shop-redis-0";
  private static final String SECOND = "shop-redis-1";
  private static final String THIRD = "shop-redis-2";

  private final RedisServers local = RedisServers.open();
  private ChartDeployment group;

  @BeforeEach
  void install() throws IOException {
    group = new ChartDeployment(local, 3, "config: {maxmemory: 100000000}");
    group.startServers();
  }

  @AfterEach
  void remove() {
    try (local) {
      if (group != null) {
        group.close();
      }
    }
  }

  @Test
  void aGroupWithoutDataRecoversFromAnyRestart() throws IOException {
    assertThat(group.redis(THIRD, "CONFIG GET maxmemory")).endsWith("100000000");
    group.project.compose("restart " + FIRST);
    group.awaitReady();
    for (List<String> replaced : List.of(List.of(SECOND), List.of(FIRST), group.servers)) {
      group.write("SET key value");
      group.write("DEL key");
      group.replace(replaced);
      group.awaitReady();
      assertThat(group.redis(FIRST, "INFO replication")).contains("connected_slaves:2");
    }
  }

  @Test
  void aGroupWithDataWaitsForTheRecoveryInTheReadme() throws Exception {
    group.write("SET order paid");
    for (List<String> replaced : List.of(List.of(SECOND), List.of(FIRST), group.servers)) {
      group.replace(replaced);
      for (String server : replaced) {
        group.awaitLog(server, "has data or election state");
        assertThat(group.isReady(server)).isFalse();
      }
      Map<String, String> places = new HashMap<>(Map.of("ADDRESS", group.address(FIRST)));
      for (String server : group.servers) {
        places.put(
            "kubectl exec " + server + " --", "docker exec " + group.project.container(server));
      }
      for (DocumentedCommand command : DocumentedCommand.of(HelmPodsIT.class)) {
        group.project.run(command, places);
      }
      group.awaitReady();
      for (String server : group.servers) {
        assertThat(group.redis(server, "GET order")).isEqualTo("paid");
      }
    }
  }

  @Test
  void aFirstServerThatHasLostItsVolumeIsNotPromoted() {
    group.write("SET order paid");
    group.project.compose("rm --stop --force " + FIRST);
    group.project.run("docker volume rm " + group.project.name + "_" + FIRST);
    group.project.compose("up --detach " + FIRST);

    group.awaitLog(FIRST, "has data or election state");
    assertThat(group.redis(FIRST, "ROLE")).startsWith("slave");
    assertThat(group.redis(SECOND, "GET order")).isEqualTo("paid");
  }

  @Test
  void volumesWithOnlyASnapshotStartWithItsData() throws IOException {
    group.write("SET order paid");
    for (String server : group.servers) {
      group.redis(server, "SAVE");
      group.shell(server, "rm -r /data/appendonly* /data/redis.conf");
    }
    group.replace(group.servers);

    for (String server : group.servers) {
      group.awaitLog(server, "The group ");
      await().untilAsserted(() -> assertThat(group.redis(server, "GET order")).isEqualTo("paid"));
    }
  }

  @Test
  void aServerThatRanWithoutAnAppendOnlyFileStartsWithItsSnapshot() throws IOException {
    group.write("SET order paid");
    group.redis(THIRD, "SAVE");
    group.shell(THIRD, "rm -r /data/appendonly*; echo appendonly no >>/data/redis.conf");
    group.replace(List.of(THIRD));

    group.awaitLog(THIRD, "The group ");
    await().untilAsserted(() -> assertThat(group.redis(THIRD, "GET order")).isEqualTo("paid"));
  }

  @Test
  void aSnapshotThatWasAddedBesideAnEmptyAppendOnlyFileStopsTheStart() throws IOException {
    group.write("SET order paid");
    group.redis(THIRD, "--rdb /data/backup.rdb");
    group.write("DEL order");
    group.redis(THIRD, "BGREWRITEAOF");
    await()
        .until(() -> group.redis(THIRD, "INFO persistence").contains("aof_rewrite_in_progress:0"));
    group.shell(THIRD, "rm -f dump.rdb; umask 022; cat backup.rdb >dump.rdb");
    group.replace(List.of(THIRD));

    group.awaitLog(THIRD, "was added beside an empty append-only file");
  }

  @Test
  void aSnapshotThatIsNewerThanADisabledAppendOnlyFileStopsTheStart() throws IOException {
    group.redis(FIRST, "CONFIG SET appendonly no");
    group.redis(FIRST, "CONFIG REWRITE");
    group.write("SET order paid");
    group.redis(FIRST, "SAVE");
    group.replace(List.of(FIRST));

    group.awaitLog(FIRST, "last ran with appendonly off");
  }

  @Test
  void aTruncatedSnapshotCanBeReplaced() {
    group.write("SET order paid");
    group.redis(THIRD, "--rdb /data/backup.rdb");
    group.project.compose("stop " + THIRD);
    String script =
        "rm -r appendonly* redis.conf; sed s/order.*// backup.rdb >dump.rdb;"
            + " timeout 10 sh /etc/redis/start.sh 2>&1; echo appendonly*; mv backup.rdb dump.rdb";

    assertThat(
            group.project.compose(
                "run --rm -T --entrypoint sh %s -c '%s'".formatted(THIRD, script)))
        .contains("is damaged", "appendonly*");

    group.project.compose("start " + THIRD);
    await().untilAsserted(() -> assertThat(group.redis(THIRD, "GET order")).isEqualTo("paid"));
  }

  /** The second survey has read the second server when that is promoted. */
  @Test
  void aPromotionDuringTheLastSurveyLeavesOneMaster() {
    group.servers.forEach(server -> group.awaitLog(server, "The group "));
    group.servers.forEach(server -> group.redis(server, "REPLICAOF 127.0.0.1 1"));
    String change =
        "if [ -e /data/surveyed ]; then redis-cli -h %s REPLICAOF NO ONE; else : >/data/surveyed; rm /data/changed; fi"
            .formatted(SECOND);

    runFirstMasterWith("*" + THIRD + "*", change);

    assertThat(group.redis(SECOND, "ROLE")).startsWith("master");
    assertThat(group.redis(FIRST, "ROLE")).startsWith("slave");
  }

  @Test
  void aRestartedServerJoinsTheMasterThatAnOperatorHasChosen() throws IOException {
    group.redis(THIRD, "REPLICAOF NO ONE");
    group.replace(List.of(FIRST));

    await()
        .untilAsserted(
            () ->
                assertThat(group.redis(THIRD, "INFO replication")).contains("connected_slaves:2"));
  }

  @Test
  void aPromotionJustBeforeTheScriptsCommandIsNotUndone() {
    String log = runFirstMasterWith("*REPLICAOF*", "redis-cli -h " + SECOND + " REPLICAOF NO ONE");

    assertThat(group.redis(SECOND, "ROLE")).startsWith("master");
    assertThat(log).contains("is a second master");
  }

  /** The roles change after the survey has read the first two servers. */
  @Test
  void aSwitchoverDuringTheScriptsSurveyIsNotUndone() {
    String master = group.address(SECOND);
    String switchover =
        """
        redis-cli -h %s REPLICAOF NO ONE
        for server in %s %s; do redis-cli -h $server REPLICAOF %s 6379; done
        """
            .formatted(SECOND, FIRST, THIRD, master);
    runFirstMasterWith("*" + THIRD + "*", switchover);

    assertThat(group.redis(SECOND, "ROLE")).startsWith("master");
    for (String replica : List.of(FIRST, THIRD)) {
      assertThat(group.redis(replica, "INFO replication")).contains("master_host:" + master);
    }
  }

  /**
   * Runs first-master.sh while the second server has no role. The change runs once, before the
   * first call of redis-cli whose arguments and input match the pattern.
   */
  private String runFirstMasterWith(String pattern, String change) {
    // Only this run of the script may assign the role that is removed here.
    group.servers.forEach(server -> group.awaitLog(server, "The group "));
    group.redis(SECOND, "REPLICAOF 127.0.0.1 1");
    return group.shell(
        FIRST,
        """
        intercept() {
          input=$(cat)
          case "$* $input" in
            %s) [ -e /data/changed ] || { %s
              } >/data/changed ;;
          esac
          printf '%%s\\n' "$input" | redis-cli "$@"
        }
        alias redis-cli=intercept
        . /etc/redis/first-master.sh
        """
            .formatted(pattern, change));
  }

  @Test
  void aServerOfAnotherGroupGetsNoRole() throws IOException {
    group.redis(THIRD, "ACL DELUSER replication-shop-redis.db");
    group.replace(List.of(FIRST));

    group.awaitLog(FIRST, "lacks the group's replication user");
    assertThat(group.redis(THIRD, "ROLE")).doesNotContain(group.address(FIRST));
  }

  @Test
  void aPasswordWithALineBreakIsRefused() throws IOException {
    group.project.override(THIRD, "environment", Map.of("REDIS_PASSWORD", "change-me\n"));
    group.replace(List.of(THIRD));

    group.awaitLog(THIRD, "REDIS_PASSWORD contains a line break");
  }
}
