package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Upgrades three voters from the latest release one by one and rolls them back, while clients of
 * both versions write and read. The master is killed once in each direction, and once in between.
 * No write of the current version may be lost. Each test also runs with {@code copies}. {@code
 * .ci/rolling-upgrade} builds the release and runs this class.
 *
 * <p>The voters apply the default {@code copies} only while all of them have the current version. A
 * preferred replica therefore lags only at the crash in between.
 */
@Tag("upgrade")
class RollingUpgradeIT {
  private static final int KILLS = 3;

  /** A line of monitor.nodes or monitor.copies in the released format. */
  private static final Pattern STORED_FACT =
      Pattern.compile("\\S+ \\d+ ((master|replica) \\S+ \\d+ \\p{XDigit}{40}|[\\d.]+ \\d+)");

  private RedisServers servers;
  private RedisGroup group;
  private VersionedVoters voters;

  @BeforeEach
  void open() {
    assumeTrue(Version.isReleasedThere(), "skipped: run it by .ci/rolling-upgrade");
    servers = RedisServers.open();
    group = servers.group(2);
  }

  private void startVoters(Version version, int copies) {
    voters = new VersionedVoters(servers, group, version, copies);
  }

  @AfterEach
  void close() {
    if (voters != null) {
      voters.close();
    }
    if (servers != null) {
      servers.close();
    }
  }

  @ParameterizedTest(name = "{0}, copies {1}")
  @CsvSource({"RELEASED, 1", "RELEASED_WITHOUT_PRESET, 0", "RELEASED_WITHOUT_PRESET, 1"})
  void callsKeepTheirGuaranteesDuringUpgradeAndRollback(Version release, int copies)
      throws IOException {
    upgradeAndRollBack(release, copies);
  }

  @Test
  @Tag("gate")
  void callsKeepTheirGuaranteesDuringUpgradeAndRollbackWithTheDefaults() throws IOException {
    upgradeAndRollBack(Version.RELEASED, 0);
  }

  private void upgradeAndRollBack(Version release, int copies) throws IOException {
    startVoters(Version.RELEASED, copies);
    try (VersionedClients clients =
        new VersionedClients(servers, group, copies > 0, voters.addresses())) {
      LoadProcess released = clients.start(release);
      LoadProcess present = clients.start(Version.PRESENT);
      clients.awaitWrites();
      voters.replace(0, Version.PRESENT);
      replaceDuringAMasterCrash(clients, 1, Version.PRESENT);
      voters.replace(2, Version.PRESENT);

      crashDuringLag(clients);

      voters.replace(2, Version.RELEASED);
      replaceDuringAMasterCrash(clients, 1, Version.RELEASED);
      voters.replace(0, Version.RELEASED);
      clients.awaitWrites();

      clients.stop(released, KILLS);
      clients.stop(present, KILLS);
      clients.checkWrites();
    }
    voters.awaitAgreement();
  }

  /**
   * During a rolling upgrade, a restarted voter can learn everything except its ID from the nodes
   * and the other voters. Here they are all stopped, so the state directory is the only source.
   */
  @ParameterizedTest(name = "written by {0}, copies {1}")
  @CsvSource({"RELEASED, 0", "PRESENT, 0", "RELEASED, 1", "PRESENT, 1"})
  void eachVersionReadsTheStateDirectoryOfTheOther(Version writer, int copies) throws IOException {
    startVoters(writer, copies);
    RedisNode old = group.master();
    old.kill();
    RedisNode master = group.awaitMasterOtherThan(old);
    old.startAsReplicaOf(master);
    group.awaitInSync(master);
    assertThat(voters.awaitAgreement()).as("epoch").isPositive();
    Path directory = voters.directory(0);
    if (copies > 0) {
      await("both replicas in monitor.copies")
          .atMost(Duration.ofSeconds(60))
          .until(() -> storedFacts(directory, "monitor.copies").size() >= 2);
    }
    IntStream.range(0, 3).forEach(voters::end);
    group.nodes().forEach(RedisNode::kill);
    StateFile state = StateFile.read(directory);
    List<String> nodes = storedFacts(directory, "monitor.nodes");
    List<String> attached = storedFacts(directory, "monitor.copies");

    voters.start(0, writer.other());
    voters.awaitGroup(0);

    assertThat(voters.port(0).facts())
        .containsAll(state.lines("myid", "monitor", "config-epoch", "known-replica"));
    Files.delete(directory.resolve("monitor.state"));
    voters.port(0).sentinel("FLUSHCONFIG");
    assertThat(StateFile.read(directory).lines())
        .containsAll(state.lines("myid", "current-epoch", "config-epoch", "leader-epoch"));
    assertThat(storedFacts(directory, "monitor.nodes")).containsAll(nodes);
    assertThat(storedFacts(directory, "monitor.copies")).containsAll(attached);
  }

  /** The process and replica lines of a file. Empty if it does not exist. */
  private static List<String> storedFacts(Path directory, String name) throws IOException {
    Path file = directory.resolve(name);
    return Files.exists(file)
        ? Files.readAllLines(file).stream().filter(STORED_FACT.asMatchPredicate()).toList()
        : List.of();
  }

  private void crashDuringLag(VersionedClients clients) {
    voters.awaitCopies();
    RedisNode old = group.master();
    Lag.crash(clients, old);
    RedisNode master = group.awaitMasterOtherThan(old);
    clients.awaitWrites();
    Lag.restart(group, old, master);
    group.awaitInSync(master);
    voters.awaitAgreement();
  }

  /** One voter of each version is left, so the failover needs the votes of both. */
  private void replaceDuringAMasterCrash(VersionedClients clients, int voter, Version version) {
    long epoch = voters.awaitAgreement();
    voters.end(voter);
    RedisNode old = group.master();
    old.kill();
    RedisNode master = group.awaitMasterOtherThan(old);
    clients.awaitWrites();
    old.startAsReplicaOf(master);
    group.awaitInSync(master);
    voters.start(voter, version);
    assertThat(voters.awaitAgreement()).as("epoch").isGreaterThan(epoch);
    voters.assertSameIdentity(voter);
  }
}
