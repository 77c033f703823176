package io.github.jedisfailover.acceptance.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.docs.DocumentedCommand;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the Compose sample with the commands of its README. */
@Tag("alone")
@Tag("deploy")
class ComposeSampleIT {
  private final RedisServers local = RedisServers.open();
  private ComposeProject project;
  private SampleDeployment sample;

  @BeforeEach
  void configure() throws Exception {
    project = new ComposeProject(Path.of("samples/compose/compose.yaml"), local.scratch("compose"));
    sample = new SampleDeployment(project, local);
  }

  @AfterEach
  void remove() {
    try (local) {
      if (project != null) {
        project.close();
      }
    }
  }

  @Test
  void downAndUpLosesNothingBeforeAndAfterAFailover() throws Exception {
    documented("up");
    sample.awaitHealthy();
    sample.writeDuring("down and up at swapped addresses", () -> downAndUp(11, 12, 10));
    sample.assertNothingLost();
    assertThat(sample.master()).isEqualTo("redis-0");

    // The first server misses the next writes, and its file still names it as the master.
    documented("kill");
    assertThat(sample.exec("redis-1", "cat /data/redis.conf"))
        .contains("\nloadmodule ", "\nuser default ");
    project.environment.put("REDIS_PASSWORD", "a \"new\" pass\\word's $1");
    sample.writeDuring("down and up at new addresses", () -> downAndUp(20, 21, 22));
    sample.assertNothingLost();
    assertThat(sample.redis("redis-1", "AUTH change-me")).contains("WRONGPASS");
    sample.assertReplicasAuthenticateAs("replication-" + project.name);
    sample.assertRewriteIsAllowedOnce();
  }

  @Test
  void twoRolloutsAddTheReplicationUserToARunningGroup() throws Exception {
    sample.omitReplicationUser();
    documented("up");
    sample.awaitHealthy();

    sample.overrideServerVariables(Map.of());
    project.environment.put("REDIS_MASTERUSER", "");
    sample.writeDuring("rollout of the user", this::rollOut);
    sample.assertNothingLost();
    sample.assertReplicasAuthenticateAs("default");

    project.environment.remove("REDIS_MASTERUSER");
    sample.writeDuring("rollout of masteruser", this::rollOut);
    sample.assertNothingLost();
    sample.assertReplicasAuthenticateAs("replication-" + project.name);
  }

  @Test
  void theRewriteWordIsAddedOnceToASavedState() {
    project.compose("up --detach redis-1");
    String words =
        "ARM64-COW-BUG jedis-failover-history=AA-_ jedis-failover:state jedis-failover-node=group/node";
    awaitWords("jedis-failover-rewrite=yes");
    sample.redis("redis-1", "CONFIG SET ignore-warnings \"" + words + "\"");
    for (int start = 0; start < 2; start++) {
      assertThat(sample.redis("redis-1", "CONFIG REWRITE")).isEqualTo("OK");
      project.compose("restart redis-1");
      awaitWords(words + " jedis-failover-rewrite=yes");
    }
  }

  @Test
  void aStartOnAFullVolumeKeepsThePreviousFile() throws IOException {
    String saved = "ignore-warnings jedis-failover:state";
    String script =
        """
        echo %s >/data/redis.conf
        cat /dev/zero >/data/filler
        timeout 60 sh /etc/redis/start.sh || echo failed
        cat /data/redis.conf
        """
            .formatted(saved);
    Object volume =
        Map.of("type", "tmpfs", "target", "/data", "tmpfs", Map.of("size", "1m", "mode", 511));
    project.override("redis-1", "volumes", List.of(volume));

    assertThat(
            project.compose("run --rm -T --entrypoint sh redis-1 -c 'exec 2>&1; " + script + "'"))
        .containsPattern("sed: .*No space left on device")
        .endsWith("failed\n" + saved);
  }

  @Test
  void aStartThatWouldIgnoreTheDataIsRefusedUntilTheCauseIsRemoved() {
    project.compose("up --detach redis-1");
    awaitWords("jedis-failover-rewrite=yes");
    sample.redis("redis-1", "REPLICAOF NO ONE");
    sample.redis("redis-1", "CONFIG SET min-replicas-to-write 0");
    assertThat(sample.redis("redis-1", "SET order paid")).isEqualTo("OK");
    sample.redis("redis-1", "SAVE");
    project.compose("stop redis-1");
    String twice = "for i in 1 2; do timeout 20 sh $scripts/start.sh || echo failed $?; done";

    assertThat(
            inVolume(
                "scripts=/dev/shm/off; cp -r /etc/redis $scripts; echo appendonly no >>$scripts/redis.conf; "
                    + twice))
        .containsSubsequence("appendonly is off", "failed 1", "appendonly is off", "failed 1");
    assertThat(inVolume("scripts=/etc/redis; rm -r appendonly*; " + twice))
        .containsSubsequence("file is missing", "failed 1", "file is missing", "failed 1");

    inVolume("mv dump.rdb appendonly.aof");
    project.compose("start redis-1");
    await().untilAsserted(() -> assertThat(sample.redis("redis-1", "GET order")).isEqualTo("paid"));
  }

  private String inVolume(String script) {
    return project.compose("run --rm -T --entrypoint sh redis-1 -c 'exec 2>&1; " + script + "'");
  }

  private void awaitWords(String words) {
    await()
        .untilAsserted(
            () ->
                assertThat(sample.redis("redis-1", "CONFIG GET ignore-warnings"))
                    .isEqualTo("ignore-warnings\n" + words));
  }

  private void rollOut() throws Exception {
    for (String server : List.of("redis-2", "redis-1", "redis-0")) {
      project.run(command("up --wait --no-deps"), Map.of("redis-2", server));
    }
  }

  @Test
  void aKillAndARecreationLoseNoReplicatedWrite() throws Exception {
    sample.setJavaOptions("-Djedis-failover.copies=1 -Djedis-failover.durability=replicated");
    documented("up");
    sample.awaitHealthy();
    assertThat(sample.master()).isEqualTo("redis-0");

    sample.writeDuring("kill of the master", () -> documented("kill"));
    sample.writeDuring("its return at a new address", () -> recreate("redis-0", 20));
    sample.assertNothingLost();
    assertThat(sample.redis(sample.master(), "INFO commandstats")).contains("cmdstat_wait:");

    sample.writeDuring("recreation of the master", () -> recreate(sample.master(), 21));
    sample.assertNothingLost();
  }

  @Test
  void theFirstServerIsPromotedOnlyIfAllServersAreNew() throws Exception {
    project.compose("up --detach redis-1 redis-2");
    await().untilAsserted(() -> assertThat(sample.redis("redis-2", "PING")).isEqualTo("PONG"));
    sample.redis("redis-2", "CONFIG SET ignore-warnings jedis-failover:state");
    assertNotPromoted("already exists, because redis-2");
    for (String server : List.of("redis-1", "redis-2")) {
      await().untilAsserted(() -> assertThat(project.log(server)).contains("already exists"));
    }

    sample.redis("redis-2", "CONFIG SET ignore-warnings \"\"");
    sample.redis("redis-1", "REPLICAOF NO ONE");
    sample.redis("redis-2", "REPLICAOF NO ONE");
    assertNotPromoted("already exists, because redis-2");

    sample.redis("redis-1", "REPLICAOF 127.0.0.1 1");
    sample.redis("redis-2", "CONFIG SET min-replicas-to-write 0");
    sample.redis("redis-2", "-n 3 SET key value");
    sample.redis("redis-2", "REPLICAOF 127.0.0.1 1");
    assertNotPromoted("already exists, because redis-2");

    project.override("redis-0", "extra_hosts", List.of("redis-2:127.0.0.1"));
    assertNotPromoted("Waiting for redis-2, which resolves to the same server");
  }

  private void assertNotPromoted(String reason) throws IOException {
    sample.recreate("redis-0", 10);
    await().untilAsserted(() -> assertThat(project.log("redis-0")).contains(reason));
    assertThat(sample.redis("redis-0", "ROLE")).startsWith("slave");
  }

  private void recreate(String server, int address) throws IOException {
    sample.recreate(server, address);
    sample.awaitHealthy();
  }

  private void downAndUp(int... addresses) throws Exception {
    documented("down");
    sample.placeServers(addresses);
    documented("up");
  }

  private void documented(String verb) throws Exception {
    project.run(command(verb), Map.of());
  }

  private static DocumentedCommand command(String verb) {
    return DocumentedCommand.of(ComposeSampleIT.class).stream()
        .filter(command -> command.text().startsWith("docker compose " + verb))
        .findFirst()
        .orElseThrow();
  }
}
