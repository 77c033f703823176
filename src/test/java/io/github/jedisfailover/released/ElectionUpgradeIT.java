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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Upgrades clients with node election from a release and rolls them back, under load. Each leader
 * replaces a crashed master while a client of the other version follows it, and then exits. {@code
 * .ci/rolling-upgrade} builds the release and runs this class.
 */
@Tag("upgrade")
class ElectionUpgradeIT {
  /** A client runs through one master crash as follower and one as leader. */
  private static final int CRASHES = 2;

  private static final String HEALTHY_LEADER = "leader []";
  private static final String HEALTHY_FOLLOWER = "follower []";

  @BeforeEach
  void needsAReleaseWithNodeElection() {
    assumeTrue(Version.isReleasedThere(), "skipped: run it by .ci/rolling-upgrade");
    assumeTrue(Version.releaseSupports("election"), "the release has no node election");
  }

  @Test
  void bothVersionsLeadInTurn() throws IOException {
    upgradeAndRollBack(0);
  }

  @Test
  @Tag("gate")
  void bothVersionsLeadInTurnWithCopies() throws IOException {
    upgradeAndRollBack(1);
  }

  private void upgradeAndRollBack(int copies) throws IOException {
    try (RedisServers servers = RedisServers.open();
        VersionedClients clients = new VersionedClients(servers, servers.group(2), copies > 0)) {
      leadInTurn(
          clients, copies, () -> failOver(clients, RedisNode::kill, RedisNode::startAsReplicaOf));
    }
  }

  @Test
  void theReleaseContinuesTheHistoryAfterAHungMasterWasReplaced() throws IOException {
    assumeTrue(Version.followsReadme(), "the clients have no preset");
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
            1,
            () -> {
              failOver(clients, pods::delete, (old, master) -> pods.recreate(old));
              awaitRecorded(pods);
            });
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

  private static void leadInTurn(VersionedClients clients, int copies, Runnable failOver)
      throws IOException {
    LoadProcess leader = clients.start(Version.RELEASED);
    await()
        .pollInSameThread()
        .atMost(Waits.JVM_START)
        .until(leader::status, HEALTHY_LEADER::equals);
    String groupId = ElectionStage.record(clients.group().master()).groupId();

    for (Version next : List.of(Version.PRESENT, Version.RELEASED, Version.PRESENT)) {
      LoadProcess follower = startFollower(clients, leader, next);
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
      assertThat(after.copies()).isEqualTo(copies);
    }
    clients.stop(leader, 1);
    clients.checkWrites();
    assertHistory(clients.group());
  }

  /**
   * The release has led the first and the third failover. If it keeps no history, it has only
   * preserved the second's entry.
   */
  private static void assertHistory(RedisGroup group) {
    RedisNode master = group.master();
    if (!hasHistory(master)) {
      return;
    }
    ElectionRecord record = ElectionStage.record(master);
    MasterHistory history = history(master);
    if (Version.releaseKeepsHistory()) {
      assertThat(history.changes())
          .hasSize(3)
          .map(MasterHistory.Change::formerEpoch)
          .containsExactly(history.knownEpoch(0), history.knownEpoch(1), history.knownEpoch(2));
      assertThat(record.group().configEpoch()).isEqualTo(history.knownEpoch(3));
      return;
    }
    assertThat(history.changes()).hasSize(1);
    assertThat(history.changes().get(0).formerEpoch()).isGreaterThan(history.knownEpoch(0));
    assertThat(record.group().configEpoch()).isGreaterThan(history.knownEpoch(1));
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
