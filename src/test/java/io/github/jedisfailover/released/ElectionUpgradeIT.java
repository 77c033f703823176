package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.MasterHistory;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ForwardedPorts;
import io.github.jedisfailover.testsupport.NamedGroup;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Upgrades clients with node election from the latest release and rolls them back, under load. Each
 * leader replaces a crashed master while a client of the other version follows it, and then exits.
 * No write of the current version may be lost, although a replica lags at each of those crashes.
 * {@code .ci/rolling-upgrade} builds the release and runs this class.
 */
@Tag("upgrade")
class ElectionUpgradeIT {
  /** A client runs through one master crash as follower and one as leader. */
  private static final int CRASHES = 2;

  private static final String HEALTHY_LEADER = "leader []";
  private static final String HEALTHY_FOLLOWER = "follower []";

  @BeforeEach
  void needsTheRelease() {
    assumeTrue(Version.isReleasedThere(), "skipped: run it by .ci/rolling-upgrade");
  }

  @ParameterizedTest(name = "{0}, durable() and copies: {1}")
  @CsvSource({"RELEASED, true", "RELEASED_WITHOUT_PRESET, false", "RELEASED_WITHOUT_PRESET, true"})
  void bothVersionsLeadInTurn(Version release, boolean durable) throws IOException {
    upgradeAndRollBack(release, durable);
  }

  @Test
  @Tag("gate")
  void bothVersionsLeadInTurnWithTheDefaults() throws IOException {
    upgradeAndRollBack(Version.RELEASED, false);
  }

  private void upgradeAndRollBack(Version release, boolean durable) throws IOException {
    try (RedisServers servers = RedisServers.open();
        VersionedClients clients = new VersionedClients(servers, servers.group(2), durable)) {
      leadInTurn(
          clients,
          release,
          () ->
              failOver(
                  clients,
                  old -> Lag.crash(clients, old),
                  (old, master) -> Lag.restart(clients.group(), old, master)));
      assertHistory(clients.group(), 6);
    }
  }

  @Test
  void theReleaseContinuesTheHistoryAfterAHungMasterWasReplaced() throws IOException {
    try (RedisServers servers = RedisServers.open();
        VersionedClients clients = new VersionedClients(servers, servers.group(2), false)) {
      LoadProcess present = clients.start(Version.PRESENT);
      await()
          .pollInSameThread()
          .atMost(Waits.JVM_START)
          .until(present::status, HEALTHY_LEADER::equals);
      LoadProcess released = startFollower(clients, present, Version.RELEASED);
      failOver(
          clients,
          RedisNode::freeze,
          (old, master) -> {
            old.kill();
            old.startAsReplicaOf(master);
          });
      awaitHealthy(present, released);
      List<MasterHistory.Change> hang = history(clients.group().master()).changes();

      clients.stop(present, 1);
      await().until(released::status, HEALTHY_LEADER::equals);
      failOver(clients, RedisNode::kill, RedisNode::startAsReplicaOf);
      clients.stop(released, CRASHES);
      clients.checkWrites();

      RedisNode master = clients.group().master();
      if (hasHistory(master)) {
        assertThat(hang)
            .map(MasterHistory.Change::cause)
            .singleElement()
            .asString()
            .contains("hung");
        assertThat(history(master).changes())
            .hasSize(2)
            .first()
            .usingRecursiveComparison()
            .ignoringFields("lastEpoch")
            .isEqualTo(hang.get(0));
      }
    }
  }

  @Test
  void eachCrashedMasterReturnsUnderItsHostNameAtANewAddress() throws IOException {
    try (RedisServers servers = RedisServers.open()) {
      NamedGroup pods = new NamedGroup(servers);
      try (VersionedClients clients = new VersionedClients(servers, pods, true)) {
        leadInTurn(
            clients,
            Version.RELEASED,
            () -> {
              failOver(clients, pods::delete, (old, master) -> pods.recreate(old));
              awaitRecorded(pods);
            });
        assertHistory(clients.group(), 3);
      }
    }
  }

  @Test
  void repairsAGroupThatTheReleaseFoundedThroughForwardedPorts() throws IOException {
    try (RedisServers servers = RedisServers.open();
        VersionedClients clients = new VersionedClients(servers, servers.group(2), false)) {
      RedisGroup group = clients.group();
      RedisNode master = group.master();
      try (ForwardedPorts ports = new ForwardedPorts(group);
          LoadProcess founder =
              new LoadProcess(
                  Version.RELEASED,
                  ports.addresses(),
                  new NodeAddress[0],
                  servers.scratch("founder"),
                  false)) {
        await().until(() -> !master.command("LLEN", LoadMain.WRITES).equals(0L));
        founder.end();
        // The release can also record an address that the servers have reported.
        assertThat(ElectionStage.record(master).members().all()).containsAnyOf(ports.addresses());
      }
      String groupId = ElectionStage.record(master).groupId();

      LoadProcess repairer = clients.start(Version.PRESENT);
      await()
          .untilAsserted(
              () ->
                  assertThat(group.nodes())
                      .extracting(ElectionStage::record)
                      .allSatisfy(
                          record ->
                              assertThat(record.nodes())
                                  .containsExactlyInAnyOrder(group.addresses())));
      await().until(repairer::status, HEALTHY_LEADER::equals);
      clients.awaitWrites();
      clients.stop(repairer, 0);
      assertThat(group.master()).isSameAs(master);

      LoadProcess released = clients.start(Version.RELEASED);
      await().until(released::status, HEALTHY_LEADER::equals);
      failOver(clients, RedisNode::kill, RedisNode::startAsReplicaOf);
      clients.stop(released, 1);
      clients.checkWrites();
      assertThat(ElectionStage.record(group.master()).groupId()).isEqualTo(groupId);
    }
  }

  private static void awaitRecorded(NamedGroup pods) {
    await()
        .untilAsserted(
            () -> {
              ElectionRecord record = ElectionStage.record(pods.group().master());
              assertThat(record.group().nodes().names()).isEqualTo(pods.addresses());
              assertThat(record.members().all())
                  .containsExactlyInAnyOrder(pods.group().addresses());
            });
  }

  private static void leadInTurn(VersionedClients clients, Version release, Runnable failOver)
      throws IOException {
    LoadProcess leader = clients.start(release);
    await()
        .pollInSameThread()
        .atMost(Waits.JVM_START)
        .until(leader::status, HEALTHY_LEADER::equals);
    String groupId = ElectionStage.record(clients.group().master()).groupId();

    for (Version next : List.of(Version.PRESENT, release, Version.PRESENT)) {
      LoadProcess follower = startFollower(clients, leader, next);
      awaitCopies(clients.group());
      failOver.run();
      awaitHealthy(leader, follower);
      ElectionRecord before = ElectionStage.record(clients.group().master());

      clients.stop(leader, CRASHES);
      leader = follower;
      await().until(leader::status, HEALTHY_LEADER::equals);
      clients.awaitWrites();

      ElectionRecord after = ElectionStage.record(clients.group().master());
      assertThat(after.groupId()).isEqualTo(groupId);
      assertThat(after.hasSameMaster(before)).as("%s continues %s", after, before).isTrue();
      assertThat(after.members()).isEqualTo(before.members());
      assertThat(after.copies()).isEqualTo(1);
    }
    clients.stop(leader, 1);
    clients.checkWrites();
  }

  /** The release's leader waits for an operator if a replica was never known to have caught up. */
  private static void awaitCopies(RedisGroup group) {
    await()
        .untilAsserted(
            () -> {
              ElectionRecord record = ElectionStage.record(group.master());
              assertThat(record.copies()).isEqualTo(1);
              assertThat(record.group().nodes().level()).containsAll(Lag.replicaRunIds(group));
            });
  }

  /** The release has led the first and the third failover. */
  private static void assertHistory(RedisGroup group, int changes) {
    RedisNode master = group.master();
    if (!hasHistory(master)) {
      return;
    }
    ElectionRecord record = ElectionStage.record(master);
    MasterHistory history = history(master);
    assertThat(history.changes())
        .hasSize(changes)
        .map(MasterHistory.Change::formerEpoch)
        .isEqualTo(IntStream.range(0, changes).mapToObj(history::knownEpoch).toList());
    assertThat(record.group().configEpoch()).isEqualTo(history.knownEpoch(changes));
  }

  /** The setting of Redis 6.2 is too short for a history. */
  private static boolean hasHistory(RedisNode node) {
    return !node.info("server").get("redis_version").startsWith("6.");
  }

  private static MasterHistory history(RedisNode node) {
    return MasterHistory.of(
        List.of(Register.parse(ElectionStage.setting(node))), ElectionStage.record(node));
  }

  /** A new client takes over if its startup delays the leader's heartbeats. It is then replaced. */
  private static LoadProcess startFollower(
      VersionedClients clients, LoadProcess leader, Version version) throws IOException {
    for (int attempt = 0; attempt < 3; attempt++) {
      LoadProcess follower = clients.start(version);
      clients.awaitWrites();
      awaitHealthy(leader, follower);
      if (leader.status().equals(HEALTHY_LEADER)) {
        return follower;
      }
      clients.stop(follower, 0);
      await().until(leader::status, HEALTHY_LEADER::equals);
    }
    throw new AssertionError("No client of the " + version + " version follows the " + leader);
  }

  private static void awaitHealthy(LoadProcess one, LoadProcess other) {
    await()
        .untilAsserted(
            () ->
                assertThat(List.of(one.status(), other.status()))
                    .containsExactlyInAnyOrder(HEALTHY_LEADER, HEALTHY_FOLLOWER));
  }

  private static void failOver(
      VersionedClients clients,
      Consumer<RedisNode> crash,
      BiConsumer<RedisNode, RedisNode> restart) {
    RedisNode old = clients.group().master();
    long epoch = ElectionStage.record(old).group().configEpoch();
    crash.accept(old);
    RedisNode master = clients.group().awaitMasterOtherThan(old);
    clients.awaitWrites();
    restart.accept(old, master);
    RedisGroup group = clients.group();
    group.awaitInSync(master);
    await()
        .untilAsserted(
            () ->
                assertThat(group.nodes())
                    .extracting(ElectionStage::record)
                    .allSatisfy(
                        record -> {
                          assertThat(record.master()).isEqualTo(master.address());
                          assertThat(record.group().configEpoch()).isGreaterThan(epoch);
                        }));
  }
}
