package io.github.jedisfailover.acceptance.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.docs.DocumentedCommand;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the kubectl commands of the chart's README, translated for Docker. */
@Tag("alone")
@Tag("deploy")
class HelmProceduresIT {
  private static final String FIRST = "shop-redis-0";
  private static final String SECOND = "shop-redis-1";

  private final RedisServers local = RedisServers.open();
  private final Path backups = local.scratch("backup");
  private final List<String> deletedVolumes = new ArrayList<>();
  private ChartDeployment group;

  @BeforeEach
  void configure() throws IOException {
    group = new ChartDeployment(local, 3, "{}");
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
  void aRestoreReplacesTheDataAndTheElectionState() throws Exception {
    List<String> blocks = HelmChart.documented("Backup, restore and migration", "");
    group.startServers();
    group.write("SET order paid");
    run(blocks.get(0));
    group.write("SET later lost");
    for (String server : group.servers) {
      group.redis(server, "CONFIG SET ignore-warnings jedis-failover:state");
      group.redis(server, "CONFIG REWRITE");
    }

    for (String block : blocks.subList(1, blocks.size())) {
      if (block.contains("DBSIZE")) {
        await().untilAsserted(() -> assertThat(group.redis(FIRST, "DBSIZE")).isEqualTo("1"));
      }
      run(block);
    }

    group.awaitReady();
    for (String server : group.servers) {
      assertThat(group.redis(server, "KEYS '*'")).isEqualTo("order");
      assertThat(group.shell(server, "cat /data/redis.conf")).doesNotContain("jedis-failover:");
    }
  }

  @Test
  void aFailedBackupChangesNoEarlierBackup() throws IOException {
    Path earlier = Files.writeString(backups.resolve("backup.rdb"), "earlier");
    String commands = HelmChart.documented("Backup, restore and migration", "").get(0);
    for (String failing : List.of("--rdb", "redis-check-rdb", "cat")) {
      String kubectl = "kubectl() { case $* in *%s*) return 1 ;; esac; }\n".formatted(failing);
      ProcessBuilder shell = new ProcessBuilder("sh", "-c", kubectl + commands);

      int status = shell.directory(backups.toFile()).start().onExit().join().exitValue();

      assertThat(earlier).hasContent("earlier");
      assertThat(backups).isDirectoryNotContaining("glob:**/backup-*.rdb");
      assertThat(status).as(failing).isOne();
    }
  }

  @Test
  void aServerWithALostVolumeWaitsEmptyForItsRole() throws Exception {
    group.startServers();
    group.write("SET order paid");

    run(HelmChart.documented("Lost volume", "").get(0));

    group.awaitLog(SECOND, "has data or election state");
    await().untilAsserted(() -> assertThat(group.redis(SECOND, "DBSIZE")).isEqualTo("0"));
    assertThat(group.redis(FIRST, "GET order")).isEqualTo("paid");
  }

  @Test
  void aFailedInstallationFormsItsGroupOnceAllPodsAreReplaced() throws Exception {
    String last = group.servers.get(2);
    group.project.compose("up --detach " + last);
    group.awaitLog(last, "Waiting for " + FIRST);

    run(HelmChart.documented("Failed installation", "").get(0));

    group.awaitReady();
  }

  /** HelmChartIT runs Helm's commands. */
  private void run(String block) throws Exception {
    for (String line :
        block.replaceAll("\\\\\n *", "").lines().filter(l -> !l.startsWith("helm ")).toList()) {
      List<String> words = List.of(line.split(" "));
      if (line.startsWith("kubectl delete pvc data-")) {
        deletedVolumes.add(words.get(3).substring("data-".length()));
      } else if (line.startsWith("kubectl delete pod ")) {
        deletePods(words.stream().filter(group.servers::contains).toList());
      } else {
        execute(line);
      }
    }
  }

  private void deletePods(List<String> pods) throws IOException {
    for (String pod : pods.stream().filter(deletedVolumes::contains).toList()) {
      group.project.compose("rm --stop --force " + pod);
      group.project.run("docker volume rm " + group.project.name + "_" + pod);
    }
    group.replace(pods);
  }

  private void execute(String line) throws Exception {
    Map<String, String> places = new LinkedHashMap<>();
    places.put("kubectl exec", "docker exec");
    for (String pod : List.of(FIRST, SECOND, "shop-redis-2", "shop-redis-$i")) {
      places.put(pod + " --", group.project.container(pod));
    }
    places.put(" backup.part", " " + backups.resolve("backup.part"));
    places.put(" backup-", " " + backups.resolve("backup-"));
    places.put("BACKUP", backups + "/backup-*.rdb");
    places.put("ADDRESS", group.address(FIRST));
    List<DocumentedCommand> commands = new ArrayList<>(DocumentedCommand.of(HelmPodsIT.class));
    commands.addAll(DocumentedCommand.of(HelmProceduresIT.class));
    group.project.run(
        commands.stream().filter(c -> c.text().equals(line)).findFirst().orElseThrow(), places);
  }
}
