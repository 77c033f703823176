package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import io.github.jedisfailover.docs.DocumentedCommand;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * The sample, built with Boot's own parent, started and asked as its page says; its master dies
 * under load.
 */
class BootSampleIT {
  private static final String HEALTH = "/actuator/health";

  @Test
  void survivesTheDeathOfItsMaster() throws Exception {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
    Path jar = SampleBuild.jar();
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      survives(group, jar, servers.ports().any(RedisServers.LOOPBACK));
    }
  }

  private static void survives(RedisGroup group, Path jar, int port) throws Exception {
    Map<String, String> places = DocumentedCommand.places(group, List.of());
    places.put("samples/spring-boot/target/spring-boot-sample.jar", jar.toString());
    places.put("localhost:8080", RedisServers.LOOPBACK + ":" + port);
    List<DocumentedCommand> commands = new ArrayList<>(DocumentedCommand.of(BootSampleIT.class));
    DocumentedCommand service = taken(commands, "java -jar");
    DocumentedCommand workload = taken(commands, "/workload");
    try (SampleProcess sample = new SampleProcess(service, port, places)) {
      sample.awaitStatus(HEALTH, 200);
      await("a failover is possible")
          .untilAsserted(
              () -> assertThat(health(sample).get("status").getAsString()).isEqualTo("UP"));

      assertThat(sample.text("/actuator/configprops"))
          .contains("\"prefix\":\"jedis-failover\"", "\"nodes\":")
          .doesNotContain(group.master().toString());
      writesToTheMasterAndReadsFromReplicas(sample, group);
      for (DocumentedCommand command : commands) {
        command.run(places, Map.of());
      }
      RedisNode next = losesItsMasterUnderLoad(workload, places, group);
      tellsOfTheSwitch(sample, next);
      tellsHowItIs(sample, group, next);
      stopsInOrder(sample);
    }
  }

  private static DocumentedCommand taken(List<DocumentedCommand> commands, String part) {
    DocumentedCommand command =
        commands.stream().filter(c -> c.text().contains(part)).findFirst().orElseThrow();
    commands.remove(command);
    return command;
  }

  private static void writesToTheMasterAndReadsFromReplicas(SampleProcess sample, RedisGroup group)
      throws Exception {
    RedisNode master = group.master();
    sample.put("/notes/a", "hello");
    sample.text("/prices/apple");
    group.awaitReplicated();
    sample.text("/notes/a"); // tells how far the master is
    assertThat(sample.text("/notes/a")).isEqualTo("hello");
    assertThat(sample.json("/prices/apple").get("lookups").getAsLong())
        .as("the second price came from the cache")
        .isEqualTo(1);
    // A read falls back to the master while no replica is known to have caught up.
    await()
        .untilAsserted(
            () -> {
              long readsOfMaster = master.calls("get");
              sample.text("/notes/a");
              sample.text("/prices/apple");
              assertThat(master.calls("get")).as("reads of the master").isEqualTo(readsOfMaster);
            });
    assertThat(group.replicas().stream().mapToLong(r -> r.calls("get")).sum()).isPositive();
    assertThat(Waits.resultOf(sample.post("/visits/me"))).as(sample::log).isEqualTo("1");
    assertThat(Waits.resultOf(sample.post("/visits/me"))).isEqualTo("2");
    assertThat(sample.text("/master")).isEqualTo(master.address().toString());
  }

  private static RedisNode losesItsMasterUnderLoad(
      DocumentedCommand workload, Map<String, String> places, RedisGroup group) throws Exception {
    RedisNode old = group.master();
    long before = old.calls("set");
    FutureTask<String> load = new FutureTask<>(() -> workload.run(places, Map.of()));
    new Thread(load, "test-load").start();
    await("the load is under way")
        .pollInterval(Duration.ofMillis(20))
        .until(() -> old.calls("set") > before + 4_000);
    old.kill();
    RedisNode next = group.awaitMasterOtherThan(old);

    // It fails unless there were 40,000 operations and no exception.
    String result = load.get(120, TimeUnit.SECONDS);
    System.out.println("workload: " + result.substring(result.indexOf('{')));
    assertThat(next.calls("set")).as("writes at the new master").isGreaterThan(1_000);
    return next;
  }

  private static void tellsOfTheSwitch(SampleProcess sample, RedisNode next) throws Exception {
    JsonObject details = health(sample).getAsJsonObject("details");
    assertThat(details.get("epoch").getAsLong()).isPositive();
    assertThat(
            details
                .getAsJsonObject("nodes")
                .getAsJsonObject(next.address().toString())
                .get("role")
                .getAsString())
        .isEqualTo("MASTER");
    assertThat(sample.text("/actuator/prometheus"))
        .containsPattern("(?m)^jedis_failover_switches_total\\{client=\"mymaster\".*} 1\\.0$")
        .containsPattern("(?m)^jedis_failover_write_gap_seconds_count\\{.*} 1$");
  }

  private static JsonObject health(SampleProcess sample) throws Exception {
    return sample.json(HEALTH).getAsJsonObject("components").getAsJsonObject("jedisFailover");
  }

  /**
   * Degraded without a replica, down without a master; nobody restarts the service for that, or
   * takes it out of service.
   */
  private static void tellsHowItIs(SampleProcess sample, RedisGroup group, RedisNode master)
      throws Exception {
    group.replicas().forEach(RedisNode::kill);
    await("degraded")
        .pollInterval(Duration.ofMillis(100))
        .until(
            () ->
                sample
                    .json(HEALTH + "/jedisFailover")
                    .get("status")
                    .getAsString()
                    .equals("DEGRADED"));
    assertThat(sample.json(HEALTH).get("status").getAsString()).isEqualTo("UP");
    assertThat(sample.get(HEALTH).statusCode()).isEqualTo(200);
    // The monitor can report the lost replicas a moment before the client does.
    await("the client's reason")
        .untilAsserted(
            () ->
                assertThat(health(sample).getAsJsonObject("details").get("reasons").toString())
                    .contains("No replica is healthy"));

    master.kill();
    sample.awaitStatus(HEALTH, 503);
    assertThat(health(sample).get("status").getAsString()).isEqualTo("DOWN");
    assertThat(sample.get(HEALTH + "/readiness").statusCode()).isEqualTo(200);
    assertThat(sample.get(HEALTH + "/liveness").statusCode()).isEqualTo(200);
  }

  private static void stopsInOrder(SampleProcess sample) throws Exception {
    List<String> log = sample.stop();
    List<String> ends =
        log.stream()
            .filter(l -> l.contains("Graceful shutdown complete") || l.contains("] stopped"))
            .map(l -> l.contains("stopped") ? "client stopped" : "web server drained")
            .toList();
    assertThat(ends)
        .as(String.join("\n", log))
        .containsExactly("web server drained", "client stopped");
  }
}
