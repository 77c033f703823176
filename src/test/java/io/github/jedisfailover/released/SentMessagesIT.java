package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that a released voter understands the requests of the current voters, observers and
 * command line. The format of each request must occur in the recordings.
 */
class SentMessagesIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final String COMMAND_LINE = "io.github.jedisfailover.internal.program.cli.Main";

  /** The events that name a node. For all other events, observers read only the channel. */
  private static final Set<String> EVENTS = Set.of("$+switch-master", "$+promoted-slave");

  private RedisServers servers;
  private RedisGroup group;
  private RelayedVoters relayed;

  @BeforeEach
  void open() {
    servers = RedisServers.open();
    group = servers.group(2);
    relayed = new RelayedVoters(servers);
    relayed.voters().watch(LocalMonitors.NAME, group).awaitVotes();
    relayed.voters().awaitAgreement(group, group.master());
  }

  @AfterEach
  void close() {
    relayed.close();
    servers.close();
  }

  @Test
  void requestsAndEventsHaveTheReleasedFormats() throws Exception {
    failOverAndSwitchOver();
    runCommandLine("status");
    runCommandLine("doctor");

    Set<String> said = forms(relayed.exchanges());
    Set<String> fresh = new HashSet<>(said);
    fresh.removeAll(forms(Recording.all()));
    // 60622ab rejects this request, and the voter then decides without its record. The rolling
    // upgrade and ReceivedMessagesIT cover that case.
    fresh.remove("voter> SENTINEL DOUBTS mymaster");
    assertThat(fresh).as("never said to the released version").isEmpty();
    // The two versions cannot cooperate without these requests.
    assertThat(said)
        .contains(
            "voter> PUBLISH __sentinel__:hello <ip>,<n>,<id>,<n>,mymaster,<ip>,<n>,<n>",
            "voter> SENTINEL is-master-down-by-addr <ip> <n> <n> *",
            "voter> SENTINEL is-master-down-by-addr <ip> <n> <n> <id>",
            "observer-order> SENTINEL SWITCHOVER mymaster <ip> <n>");
  }

  private void failOverAndSwitchOver() {
    try (RedisFailoverClient client =
        RedisFailoverClient.builder()
            .masterName(LocalMonitors.NAME)
            .nodes(group.addresses())
            .monitor(relayed.voters().observer())
            .build()) {
      RedisNode old = group.master();
      old.kill();
      RedisNode master = group.awaitMasterOtherThan(old);
      relayed.voters().awaitAgreement(group, master);
      old.startAsReplicaOf(master);
      group.awaitInSync(master);
      relayed.voters().awaitAgreement(group, master);
      order(client::switchover);
      order(() -> client.switchover(old.address()));
    }
  }

  /** The request is recorded even if the switchover fails. */
  private static void order(Runnable switchover) {
    try {
      switchover.run();
    } catch (SwitchoverFailedException e) {
      return; // this can happen on a busy machine
    }
  }

  private void runCommandLine(String command) throws IOException, InterruptedException {
    ProcessBuilder program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                COMMAND_LINE,
                command,
                "--sentinels",
                relayed.voters().addresses().get(0).toString())
            .redirectErrorStream(true)
            .redirectOutput(new File(servers.scratch("command-line").toFile(), command));
    program.environment().put("JEDIS_FAILOVER_SENTINEL_PASSWORD", Recording.PASSWORD);
    Process process = program.start();
    try {
      assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    } finally {
      process.destroyForcibly();
    }
  }

  /** The forms of all requests, and of the events that observers read. */
  private static Set<String> forms(List<Exchange> exchanges) {
    return exchanges.stream()
        .filter(e -> !e.who().isEmpty())
        .filter(
            e -> !e.request().isEmpty() || EVENTS.stream().anyMatch(e.replies().get(0)::contains))
        .map(e -> e.request().isEmpty() ? e.toString() : e.who() + "> " + e.request())
        .map(Form::of)
        .collect(Collectors.toSet());
  }

  /** All numbers differ, so that swapped fields are detected. */
  @Test
  void aHelloHasItsFieldsInTheReleasedOrder() {
    RedisNode old = group.master();
    old.kill();
    RedisNode master = group.awaitMasterOtherThan(old);
    relayed.voters().awaitAgreement(group, master);
    NodeAddress address = relayed.voters().addresses().get(0);
    VoterPort voter = new VoterPort(address, Recording.PASSWORD);
    long config = relayed.voters().epoch();
    long current = config + 1000;
    voter.vote(master.address(), current, "f".repeat(40));

    String hello =
        "PUBLISH __sentinel__:hello %s,%d,%s,%d,mymaster,%s,%d,%d"
            .formatted(
                address.host(),
                address.port(),
                voter.sentinel("MYID"),
                current,
                master.address().host(),
                master.port(),
                config);
    await(hello)
        .atMost(PATIENCE)
        .untilAsserted(
            () -> assertThat(relayed.exchanges()).extracting(Exchange::request).contains(hello));
  }
}
