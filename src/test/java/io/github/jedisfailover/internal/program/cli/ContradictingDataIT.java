package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.SearchPath;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two nodes hold different data. The monitors keep the recorded master without an operator, unless
 * it is empty. Then {@code settle} chooses, and saves the data that it overwrites.
 */
class ContradictingDataIT {
  private static final String[] FIRST = keys("first");
  private static final String[] SECOND = keys("second");

  private final RedisServers servers = RedisServers.open();
  private RedisGroup group;
  private RedisNode master;
  private RedisNode replica;
  private LocalMonitors monitors;

  private static String[] keys(String name) {
    return IntStream.range(0, 150).mapToObj(i -> name + ":" + i).toArray(String[]::new);
  }

  @BeforeEach
  void startGroup() {
    String[] settings = {"--appendonly", "yes"};
    master = servers.start(settings);
    replica = servers.start(settings);
    replica.replicaOf(master);
    group = new RedisGroup(List.of(master, replica));
    group.awaitInSync(master);
    monitors = Readiness.await(group, LocalMonitors.start(servers, group, Duration.ofSeconds(1)));
    monitors.awaitAgreement(group, master);
    write(FIRST);
  }

  private RedisFailoverClient client() {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .nodes(group.addresses())
        .monitor(monitors.first())
        .readFrom(ReadFrom.MASTER)
        .callTimeout(Waits.DEFAULT)
        .startTimeout(Duration.ZERO)
        .build();
  }

  private void write(String... keys) {
    for (String key : keys) {
      master.command("SET", key, "paid");
    }
    master.command("SET", "expires", "soon", "EX", "3000");
    group.awaitReplicated();
  }

  @AfterEach
  void end() {
    monitors.close();
    servers.close();
  }

  @Test
  void clientsDoNotWaitIfTheDataSetsCannotBeOrdered() {
    master.command("CONFIG", "SET", "appendonly", "no"); // The file misses the later writes.
    write(SECOND);
    monitors.voters().forEach(LocalVoter::stop);
    group.nodes().forEach(RedisNode::kill);
    master.start("--repl-diskless-sync", "yes", "--repl-diskless-sync-delay", "30");
    master.command("SET", "new", "x");
    replica.startAsReplicaOf(master);
    monitors.voters().parallelStream().forEach(LocalVoter::start);

    try (RedisFailoverClient client = client()) {
      client.set("after", "x");

      assertThat(master.command("GET", "after")).isEqualTo("x");
      assertThat(client.exists(FIRST)).isEqualTo(FIRST.length);
      assertThat(client.exists(SECOND)).as("lost, as with Sentinel").isZero();
      assertThat(monitors.switches()).isEmpty();
    }
  }

  @ParameterizedTest(name = "the empty master wins: {0}")
  @ValueSource(booleans = {true, false})
  void settleEndsTheWaitAndSavesWhatItOverwrites(boolean masterWins)
      throws IOException, InterruptedException {
    RedisNode winner = masterWins ? master : replica;
    String voter = monitors.addresses().get(0).toString();
    replica.command("CONFIG", "SET", "replica-priority", "0");
    await("the monitors know the priority")
        .until(() -> isReported("CONFIG SET replica-priority 100 on " + replica));
    master.empty();

    try (RedisFailoverClient client = client()) {
      await("the monitors wait")
          .until(() -> isReported("has restarted without data") && isReported("data-undecided"));
      assertThat(client.topology().current().master().filter(NodeView::reachable))
          .as("clients wait")
          .isEmpty();
      assertThat(Printed.here("settle", "-s", voter).ends(Exit.FINE).out())
          .contains(replica + " has all the data of the other", "settle " + replica);
      master.command("CONFIG", "SET", "repl-diskless-sync-delay", "0");
      Path files = servers.scratch("saved-" + masterWins);

      JsonObject done =
          Printed.here("settle", "" + winner, "-s", voter, "--save-to", "" + files, "--json")
              .ends(Exit.FINE)
              .json();

      assertThat(done.getAsJsonArray("notFollowing")).isEmpty();
      client.set("after", "x");
      assertThat(client.exists(FIRST)).isEqualTo(masterWins ? 0 : FIRST.length);
      assertThat(done.getAsJsonArray("saved")).hasSize(masterWins ? 1 : 0);
      for (JsonElement saved : done.getAsJsonArray("saved")) {
        pipe(Path.of(saved.getAsJsonObject().get("file").getAsString()), winner);
      }
      assertThat(client.exists(FIRST)).isEqualTo(FIRST.length);
      assertThat(client.exists("after")).isTrue();
      assertThat(client.ttl("expires")).isBetween(1L, 3_000L);
    }
  }

  private boolean isReported(String text) {
    String voter = monitors.addresses().get(0).toString();
    return Printed.here("status", "-s", voter, "--json").out().contains(text);
  }

  private static void pipe(Path file, RedisNode to) throws IOException, InterruptedException {
    assertThat(Files.size(file)).isPositive();
    SearchPath.assumeInstalled("redis-cli");
    Process process =
        new ProcessBuilder("redis-cli", "-h", to.address().host(), "-p", "" + to.port(), "--pipe")
            .redirectInput(file.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes());
    process.waitFor();
    assertThat(said).contains("replies: ");
  }
}
