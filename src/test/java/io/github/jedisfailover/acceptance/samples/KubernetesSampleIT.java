package io.github.jedisfailover.acceptance.samples;

import static io.github.jedisfailover.docs.Manifest.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.docs.DocumentedCommand;
import io.github.jedisfailover.integration.spring.SampleBuild;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the pods of the Kubernetes sample on Docker. The test acts as controller and kubelet. */
@Tag("alone")
@Tag("deploy")
class KubernetesSampleIT {
  private final KubernetesSample manifests = new KubernetesSample();
  private final RedisServers local = RedisServers.open();
  private ComposeProject project;
  private SampleDeployment sample;

  @BeforeEach
  void buildTheImage() throws Exception {
    Path directory = local.scratch("compose");
    project =
        new ComposeProject(
            Files.writeString(directory.resolve("pods.json"), manifests.composeFile()), directory);
    sample = new SampleDeployment(project, local);
    String base = System.getenv("JAVA_IMAGE") == null ? "" : " --build-arg JAVA_IMAGE";
    for (DocumentedCommand build : DocumentedCommand.of(KubernetesSampleIT.class)) {
      project.run(
          build,
          Map.of(
              "registry.example.com/shop:1.0",
              project.name + base,
              "samples/spring-boot/target",
              SampleBuild.jar().getParent().toString()));
    }
  }

  @AfterEach
  void remove() {
    try (local) {
      if (project != null) {
        project.close();
        project.run("docker image rm --force " + project.name);
      }
    }
  }

  @Test
  void ordinaryOperationsNeedNoOperator() throws Exception {
    sample.omitReplicationUser();
    startWithALateServer();

    // The two rollouts add the replication user, and are the first steps of a password change.
    sample.overrideServerVariables(Map.of("REDIS_MASTERUSER", ""));
    project.environment.put("SECRET_EXTRA_PASSWORD", "next");
    sample.writeDuring("rollout", () -> rollOut(40));
    sample.assertNothingLost();
    assertThat(sample.redis("redis-0", "AUTH next")).isEqualTo("OK");
    sample.assertReplicasAuthenticateAs("default");

    // The applications keep the first password.
    project.environment.putAll(
        Map.of("SECRET_PASSWORD", "next", "SECRET_EXTRA_PASSWORD", "change-me"));
    sample.overrideServerVariables(Map.of());
    sample.writeDuring("second rollout", () -> rollOut(20));
    sample.assertNothingLost();
    sample.assertReplicasAuthenticateAs("replication-redis." + project.name);

    restartAllWithoutTheFirstVolume();
    sample.assertNothingLost();
    sample.assertRewriteIsAllowedOnce();
  }

  private void startWithALateServer() {
    project.compose("up --detach app-0 app-1 redis-0 redis-1");
    String path =
        at(KubernetesSample.container(manifests.app()), "readinessProbe", "httpGet", "path");
    await("the applications are ready")
        .until(() -> sample.shops.stream().allMatch(shop -> shop.serves(path)));
    assertFirstServerWaitsFor("redis-2");
    project.compose("up --detach redis-2");
    SampleDeployment.SERVERS.forEach(this::awaitReady);
    sample.awaitHealthy();
  }

  private void rollOut(int firstAddress) throws IOException {
    for (int i = 2; i >= 0; i--) {
      sample.recreate("redis-" + i, firstAddress + i);
      awaitReady("redis-" + i);
    }
  }

  private void restartAllWithoutTheFirstVolume() throws IOException {
    project.compose("rm --stop --force redis-0 redis-1 redis-2");
    project.run("docker volume rm " + project.name + "_redis-0");
    sample.placeServers(21, 22, 30);
    project.compose("up --detach redis-0");
    assertFirstServerWaitsFor("redis-1");
    project.compose("up --detach redis-1 redis-2");
    SampleDeployment.SERVERS.forEach(this::awaitReady);
  }

  private void assertFirstServerWaitsFor(String server) {
    await()
        .untilAsserted(() -> assertThat(project.log("redis-0")).contains("Waiting for " + server));
    assertThat(isReady("redis-0")).isFalse();
  }

  private void awaitReady(String server) {
    await(server + " is ready").until(() -> isReady(server));
  }

  private boolean isReady(String server) {
    List<String> probe =
        at(KubernetesSample.container(manifests.redis()), "readinessProbe", "exec", "command");
    return project.succeeds(
        "docker exec " + project.container(server) + " " + String.join(" ", probe));
  }
}
