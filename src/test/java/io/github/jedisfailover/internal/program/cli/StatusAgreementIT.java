package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * The log, the health reports of a voter's JVM and of an observer, {@code doctor}, {@code status}
 * and {@code SENTINEL CKQUORUM} report the same problem and the same fix.
 */
@Tag("programs")
class StatusAgreementIT {
  private static final String OK =
      "OK 3 usable Sentinels. Quorum and failover authorization can be reached";
  private static final String SETTLE = "jedis-failover settle";

  private final LogLines log = LogLines.from(Level.INFO);
  private final RedisServers servers = RedisServers.open();
  private final List<RedisFailoverClient> clients = new ArrayList<>();
  private final RedisNode master = servers.start("--appendonly", "yes");
  private final List<RedisNode> nodes = new ArrayList<>(List.of(master));
  private LocalMonitors monitors;

  @AfterEach
  void close() {
    clients.forEach(RedisFailoverClient::close);
    if (monitors != null) {
      monitors.close();
    }
    servers.close();
    log.close();
  }

  @Test
  void tooFewVotersAnswer() {
    addReplica();
    startHealthy(LocalMonitors.builder(servers));

    monitors.voters().subList(1, 3).forEach(LocalVoter::stop);

    eventually(
        () -> {
          assertLogAndHealth("1 of 3 monitors can vote: no failover possible", SETTLE);
          assertCommandLine(
              "quorum-unreachable", "No failover is possible with a quorum of 2", SETTLE);
          assertThat(ckquorum()).startsWith("NOQUORUM 1 usable").endsWith("authorize a failover");
        });
    monitors.voters().get(1).start();
    monitors.voters().get(2).start();
    awaitEnd("1 of 3 monitors");
  }

  @Test
  void votersWithoutStateWaitForAllOthersWithCopies() {
    addReplica();
    monitors = withCopies().memory(false).start();
    LocalVoter missing = monitors.voters().get(2);
    missing.stop();
    watch();

    awaitObstacle("0 of 3 monitors can vote: no failover possible", "Start the missing monitors");
    eventually(() -> assertLogAndHealth("waits for [" + missing + "]", "all monitors must answer"));
    assertThat(log.with("A failover is possible")).isEmpty();

    missing.start();
    awaitEnd("0 of 3 monitors");
  }

  @Test
  void onlyAnEmptyReplicaIsLeftOfAPersistentGroup() {
    RedisNode replica = addReplica();
    startHealthy(LocalMonitors.builder(servers));

    replica.kill();
    master.kill();
    replica.empty();

    awaitObstacle("Clients wait because master " + master + " is down", SETTLE);
    awaitObstacle("No replica may be promoted", replica + " synchronize, because it is empty");
    assertThat(Printed.here("settle", "-s", voter()).out()).contains("Every reachable node");
    Printed.here("settle", replica.toString(), "-s", voter()).ends(Exit.FINE);
    assertThat(clients.get(0).set("after", "x")).isEqualTo("OK");
    eventually(() -> assertThat(log.with("No longer true: Clients wait")).isNotEmpty());
  }

  @Test
  void theMasterRestartsEmptyAndItsReplicaMayNotBePromoted() {
    RedisNode replica = addReplica();
    startHealthy(LocalMonitors.builder(servers));
    replica.command("CONFIG", "SET", "replica-priority", "0");
    awaitObstacle("No replica may be promoted", "CONFIG SET replica-priority 100");

    master.empty();

    awaitObstacle("Clients wait because master " + master + " has restarted without data", SETTLE);
  }

  @Test
  void theOnlyReplicaIsStale() {
    RedisNode replica = addReplica();
    startHealthy(LocalMonitors.builder(servers));

    replica.command("CONFIG", "SET", "masteruser", "nobody");
    replica.command("CONFIG", "SET", "masterauth", "wrong");
    master.command("CLIENT", "KILL", "TYPE", "replica");

    awaitObstacle("No replica may be promoted", replica + ", which is stale");
  }

  @Test
  void aReplicaThatMayHaveAcknowledgedWritesIsMissing() {
    addReplica();
    RedisNode missing = addReplica();
    startHealthy(withCopies());

    missing.kill();
    awaitObstacle(
        "If the master fails now, it is not replaced automatically", "SENTINEL RESET mymaster");
    master.kill();

    String problem = "because acknowledged writes may exist only on [" + missing + "]";
    awaitObstacle(problem, SETTLE);
    eventually(() -> assertThat(log.with(problem)).as("one line of each monitor").hasSize(3));
  }

  @Test
  void aConfiguredNodeWithOtherDataIsLeftOut() {
    addReplica();
    RedisNode foreign = servers.start();
    foreign.command("SET", "theirs", "x");
    nodes.add(foreign);
    monitors = LocalMonitors.builder(servers).start();
    watch();

    String problem = "Node " + foreign + " is not made a replica";
    eventually(
        () -> {
          assertLogAndHealth(problem, replicaOfMaster());
          assertCommandLine("node-left-out", problem, replicaOfMaster());
          assertThat(ckquorum()).startsWith(OK + ". " + problem).contains(replicaOfMaster());
        });
    foreign.replicaOf(master);
    awaitEnd(problem);
  }

  @Test
  void aSecondMasterIsNotDemotedWithoutAMajority() {
    addReplica();
    RedisNode second = addReplica();
    startHealthy(LocalMonitors.builder(servers));
    monitors.voters().subList(1, 3).forEach(LocalVoter::stop);

    second.promote();

    String problem = "Node " + second + " is not made a replica because no majority";
    eventually(
        () -> {
          assertLogAndHealth(problem, replicaOfMaster());
          assertCommandLine("node-left-out", problem, replicaOfMaster());
          assertThat(ckquorum()).startsWith("NOQUORUM");
        });
  }

  @Test
  void aSecondMasterAmongStaticNodesIsNotUp() {
    addReplica();
    RedisNode second = addReplica();
    RedisFailoverClient client = client().staticNodes().build();
    clients.add(client);
    eventually(() -> assertThat(client.health().status()).isEqualTo(HealthStatus.UP));

    second.promote();

    eventually(() -> assertHealth(second + " is a second master", replicaOfMaster()));
  }

  private RedisNode addReplica() {
    RedisNode replica = servers.start("--appendonly", "yes");
    replica.replicaOf(master);
    nodes.add(replica);
    master.command("SET", "key", "value");
    new RedisGroup(nodes).awaitInSync(master);
    return replica;
  }

  private LocalMonitors.Builder withCopies() {
    return LocalMonitors.builder(servers).settings((config, voter) -> config.copies(1));
  }

  private RedisFailoverClient.Builder client() {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .nodes(new RedisGroup(nodes).addresses())
        .startTimeout(Duration.ZERO);
  }

  private void watch() {
    monitors.watch(LocalMonitors.NAME, new RedisGroup(nodes));
    clients.add(client().monitor(monitors.first()).build());
    clients.add(client().monitor(monitors.observer()).build());
  }

  private void startHealthy(LocalMonitors.Builder builder) {
    monitors = builder.start();
    watch();
    monitors.awaitAgreement(new RedisGroup(nodes), master);
    eventually(this::assertHealthy);
  }

  private void assertHealthy() {
    clients.forEach(client -> assertThat(client.health().reasons()).isEmpty());
    Printed.here("status", "-s", voter()).ends(Exit.FINE);
    assertThat(doctor()).doesNotContain("failover-prevented", "failover-limited", "node-left-out");
    assertThat(ckquorum()).isEqualTo(OK);
  }

  private void awaitEnd(String problem) {
    eventually(
        () -> {
          assertHealthy();
          assertThat(log.with("No longer true: " + problem))
              .anyMatch(line -> line.endsWith("A failover is possible"));
        });
  }

  private void awaitObstacle(String problem, String fix) {
    eventually(
        () -> {
          assertLogAndHealth(problem, fix);
          assertCommandLine("failover-prevented", problem, fix);
          assertThat(ckquorum()).startsWith("NOFAILOVER ").contains(problem, fix);
        });
  }

  private void assertLogAndHealth(String problem, String fix) {
    assertThat(log.with(problem)).as("log").anyMatch(line -> line.contains(fix));
    assertHealth(problem, fix);
  }

  private void assertHealth(String problem, String fix) {
    for (RedisFailoverClient client : clients) {
      HealthReport health = client.health();
      assertThat(health.status()).isNotEqualTo(HealthStatus.UP);
      assertThat(health.reasons()).anyMatch(r -> r.contains(problem) && r.contains(fix));
    }
  }

  private void assertCommandLine(String finding, String problem, String fix) {
    assertThat(doctor()).contains("DANGER " + finding, problem, fix);
    assertThat(unwrapped(Printed.here("status", "-s", voter()).ends(Exit.FINDINGS)))
        .contains(problem, fix);
  }

  private String doctor() {
    return unwrapped(Printed.here("doctor", "-s", voter(), "--sample=0"));
  }

  private static String unwrapped(Printed printed) {
    return printed.out().replaceAll("\\s+", " ");
  }

  private String ckquorum() {
    try {
      return monitors.voters().get(0).ask("CKQUORUM", LocalMonitors.NAME).toString();
    } catch (JedisDataException e) {
      return e.getMessage();
    }
  }

  private String voter() {
    return monitors.addresses().get(0).toString();
  }

  private String replicaOfMaster() {
    return "REPLICAOF " + master.address().host() + " " + master.port();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().pollInterval(Duration.ofMillis(250)).untilAsserted(assertion);
  }
}
