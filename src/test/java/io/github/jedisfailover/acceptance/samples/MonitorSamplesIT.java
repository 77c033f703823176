package io.github.jedisfailover.acceptance.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.docs.DocumentedCommand;
import io.github.jedisfailover.testing.RedisServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In both container samples, the monitors manage the group without an application. */
@NullMarked
@Tag("alone")
@Tag("deploy")
class MonitorSamplesIT {
  private static final List<String> MONITORS = List.of("monitor-0", "monitor-1");

  private final RedisServers local = RedisServers.open();
  private final Path directory = local.scratch("compose");

  @AfterEach
  void remove() {
    local.close();
  }

  @Test
  void compose() throws Exception {
    try (ComposeProject project = project(Path.of("samples/compose/compose.yaml"))) {
      project.run(documented("docker compose up"), Map.of());
      assertMonitorsFollowAFailover(project);
      project.run(documented("docker compose --profile"), Map.of());
      assertThat(project.compose("ps --all --quiet")).isEmpty();
    }
  }

  @Test
  void kubernetes() throws Exception {
    Path pods =
        Files.writeString(
            directory.resolve("pods.json"), new KubernetesSample().monitorsComposeFile());
    try (ComposeProject project = project(pods)) {
      String base = System.getenv("JAVA_IMAGE") == null ? "" : " --build-arg JAVA_IMAGE";
      project.run(
          documented("docker build"),
          Map.of("registry.example.com/monitor:1.0", project.name + base));
      try {
        project.compose("up --detach");
        assertMonitorsFollowAFailover(project);
        assertCommandLineWorksWithoutMonitors(project);
        assertMasterNeedsAReplicaToBeReady(project);
      } finally {
        project.compose("rm --stop --force " + String.join(" ", MONITORS));
        project.run("docker image rm --force " + project.name);
      }
    }
  }

  private ComposeProject project(Path file) throws Exception {
    ComposeProject project = new ComposeProject(file, directory);
    project.environment.put("COMPOSE_PROFILES", "monitor");
    project.environment.put(
        "REDIS_IMAGE", System.getenv().getOrDefault("JEDIS_FAILOVER_REDIS_IMAGE", ""));
    for (int i = 0; i < SampleDeployment.SERVERS.size(); i++) {
      project.place(SampleDeployment.SERVERS.get(i), 10 + i);
    }
    for (int i = 0; i < MONITORS.size(); i++) {
      project.place(MONITORS.get(i), 100 + i);
    }
    return project;
  }

  private static void assertMonitorsFollowAFailover(ComposeProject project) {
    for (String monitor : MONITORS) {
      await().untilAsserted(() -> assertThat(project.log(monitor)).contains("health is UP"));
    }
    assertThat(cli(project, "-h monitor-0 -p 26379 PING")).contains("NOAUTH");
    String first = master(project, "monitor-1");
    assertThat(cli(project, "-a change-me -h " + first + " SET key value")).isEqualTo("OK");

    project.compose("stop monitor-0");
    assertThat(
            project.run("docker inspect -f {{.State.ExitCode}} " + project.container("monitor-0")))
        .isEqualTo("0");
    project.compose("kill redis-0");

    await()
        .untilAsserted(
            () -> {
              String next = master(project, "monitor-1");
              assertThat(next).isNotEqualTo(first);
              assertThat(cli(project, "-a change-me -h " + next + " SET key next")).isEqualTo("OK");
            });
  }

  private static void assertCommandLineWorksWithoutMonitors(ComposeProject project)
      throws Exception {
    project.compose("stop monitor-1");
    for (String server : List.of("redis-1", "redis-2")) {
      assertThat(cli(project, "-a change-me -h " + server + " REPLICAOF 127.0.0.1 1"))
          .isEqualTo("OK");
    }
    project.place("redis-admin-0", 110);
    for (DocumentedCommand command : DocumentedCommand.of(MonitorSamplesIT.class)) {
      if (command.text().startsWith("kubectl")) {
        project.run(
            command,
            Map.of(
                "kubectl exec redis-admin-0 -- java",
                project.program + " run --rm -T --entrypoint java redis-admin-0"));
      }
    }
    assertThat(cli(project, "-a change-me -h redis-1 ROLE")).startsWith("master");
  }

  private static void assertMasterNeedsAReplicaToBeReady(ComposeProject project) {
    String probe = "docker exec " + project.container("redis-1") + " sh /etc/redis/ready.sh";
    await("the master is ready").until(() -> project.succeeds(probe));
    project.compose("kill redis-2");
    await("the master is not ready").until(() -> !project.succeeds(probe));
  }

  private static String master(ComposeProject project, String monitor) {
    String query = " -p 26379 SENTINEL GET-MASTER-ADDR-BY-NAME mymaster";
    List<String> address = cli(project, "-a change-me-too -h " + monitor + query).lines().toList();
    assertThat(address).hasSize(2).endsWith("6379");
    return address.get(0);
  }

  private static String cli(ComposeProject project, String arguments) {
    return project.run(
        "docker exec "
            + project.container("redis-2")
            + " redis-cli --no-auth-warning "
            + arguments);
  }

  private static DocumentedCommand documented(String start) {
    return DocumentedCommand.of(MonitorSamplesIT.class).stream()
        .filter(command -> command.text().startsWith(start))
        .findFirst()
        .orElseThrow();
  }
}
