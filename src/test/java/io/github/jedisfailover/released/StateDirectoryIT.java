package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.EmbeddedMonitor;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A voter starts from a released state directory, and writes one that the release can read. No
 * other server runs, so the directory is the only source of its state.
 */
class StateDirectoryIT {
  private static final Path STATES = Path.of("src/test/resources/released/state");
  private static final String SELF = "127.0.0.71:27001";
  private static final String STRANGER = "f".repeat(40);

  private RedisServers servers;
  private Moved moved;
  private Path directory;
  private EmbeddedMonitor monitor;

  @BeforeEach
  void open() {
    servers = RedisServers.open();
    directory = servers.scratch("voter");
    moved =
        new Moved(servers)
            .away("127.0.0.41:17001", "127.0.0.42:17002", "127.0.0.43:17003")
            .away("127.0.0.51:18001", "127.0.0.52:18002")
            .away(SELF, "127.0.0.72:27002", "127.0.0.73:27003");
  }

  @AfterEach
  void close() {
    if (monitor != null) {
      monitor.close();
    }
    servers.close();
  }

  private EmbeddedMonitor start() {
    NodeAddress self = moved.now(SELF);
    MonitorConfig config =
        MonitorConfig.builder()
            .voters(self, moved.now("127.0.0.72:27002"), moved.now("127.0.0.73:27003"))
            .listen(self)
            .stateDirectory(directory)
            .build();
    return EmbeddedMonitor.start(config, List.of(), FailoverMetrics.NONE);
  }

  /** Starts a voter from the stored file with this run's addresses, and returns that file. */
  private StateFile startOn(String state) throws IOException {
    StateFile released = StateFile.read(STATES.resolve(state)).at(moved);
    released.write(directory);
    monitor = start();
    watch("orders", "127.0.0.41:17001");
    watch("carts", "127.0.0.51:18001");
    await("both groups")
        .atMost(Duration.ofSeconds(30))
        .until(() -> port().sentinel("MASTERS") instanceof List<?> masters && masters.size() == 2);
    return released;
  }

  private void watch(String name, String seed) {
    monitor.watch(FailoverConfig.builder().masterName(name).nodes(moved.now(seed)).build());
  }

  private VoterPort port() {
    return new VoterPort(moved.now(SELF), null);
  }

  /**
   * Sends the other voters' IDs in hellos, because an application configures only their addresses.
   */
  private void hearOtherVoters(StateFile released) {
    String epoch = released.lines("current-epoch").get(0).split(" ")[2];
    for (String voter : released.lines("known-sentinel")) {
      String[] known = voter.split(" ");
      String[] master = only(released, "monitor", known[2]);
      String config = only(released, "config-epoch", known[2])[3];
      port().hello(known[3], known[4], known[5], epoch, known[2], master[3], master[4], config);
    }
  }

  private static String[] only(StateFile released, String option, String group) {
    return released.lines(option).stream()
        .map(line -> line.split(" "))
        .filter(words -> words[2].equals(group))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"no-failover", "after-failover"})
  void theStateIsLoadedAndRewrittenWithoutLoss(String state) throws IOException {
    StateFile released = startOn(state);
    hearOtherVoters(released);
    assertThat(port().facts())
        .isEqualTo(
            released.lines("myid", "monitor", "config-epoch", "known-replica", "known-sentinel"));

    Files.delete(directory.resolve("monitor.state"));
    port().sentinel("FLUSHCONFIG");
    assertThat(StateFile.read(directory).lines())
        .containsExactlyInAnyOrderElementsOf(released.lines());
  }

  @Test
  void storedVotesAndEpochsRestrictNewVotes() throws IOException {
    startOn("after-failover");
    NodeAddress orders = moved.now("127.0.0.43:17003");
    NodeAddress carts = moved.now("127.0.0.51:18001");
    assertThat(port().vote(orders, 7, STRANGER)).as("given already").isNotEqualTo(STRANGER);
    assertThat(port().vote(orders, 8, STRANGER)).as("an old epoch").isNotEqualTo(STRANGER);
    assertThat(port().vote(carts, 9, STRANGER)).as("given already").isNotEqualTo(STRANGER);
    assertThat(port().vote(orders, 9, STRANGER)).as("the current epoch").isEqualTo(STRANGER);
    assertThat(port().vote(carts, 10, STRANGER)).as("a new epoch").isEqualTo(STRANGER);

    assertThat(StateFile.read(directory).lines("current-epoch", "leader-epoch"))
        .containsExactly(
            "sentinel current-epoch 10",
            "sentinel leader-epoch carts 10",
            "sentinel leader-epoch orders 9");
  }

  /** If the release still used the directory, both monitors would vote under one ID. */
  @Test
  void aDirectoryLockedByTheReleaseIsRejected() throws IOException {
    Path lock =
        Files.copy(STATES.resolve("no-failover/monitor.lock"), directory.resolve("monitor.lock"));
    try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE);
        FileLock held = channel.lock()) {
      assertThat(held.isValid()).isTrue();
      assertThatThrownBy(this::start).hasMessageContaining("in use by another monitor");
    }
  }
}
