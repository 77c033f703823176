package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.store.VoteStore;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loads a state directory that release e3196692 wrote. Three voters with {@code copies} 1 monitored
 * two groups. The master of {@code orders} was killed, replaced, and restarted as a replica.
 */
class ReleasedStateTest {
  private static final Path RELEASED =
      Path.of("src/test/resources/released/state/copies-after-failover");
  private static final NodeAddress VOTER = NodeAddress.parse("127.0.0.71:27001");
  private static final NodeAddress SECOND_VOTER = NodeAddress.parse("127.0.0.72:27002");
  private static final NodeAddress THIRD_VOTER = NodeAddress.parse("127.0.0.73:27003");

  @TempDir Path directory;

  @BeforeEach
  void copyReleasedFiles() throws IOException {
    for (String suffix : List.of("state", "voter", "nodes", "copies", "lock")) {
      Files.copy(RELEASED.resolve("monitor." + suffix), directory.resolve("monitor." + suffix));
    }
  }

  private Optional<PersistentState> loadAs(NodeAddress voter) {
    try (VoteStore store = VoteStore.inDirectory(directory, voter)) {
      return store.load();
    }
  }

  @Test
  void loadsTheIdentityTheEpochAndThePeers() {
    PersistentState state = loadAs(VOTER).orElseThrow();

    assertThat(state.myId()).isEqualTo("dd256dfc33462baf94e7b70de14880ae31ecd1e7");
    assertThat(state.currentEpoch()).isEqualTo(1);
    assertThat(state.groups())
        .extracting(PersistentState.Group::name)
        .containsExactlyInAnyOrder("carts", "orders");
    for (PersistentState.Group group : state.groups()) {
      assertThat(group.peers())
          .extracting(peer -> tuple(peer.address(), peer.id()))
          .containsExactlyInAnyOrder(
              tuple(SECOND_VOTER, "d7ee8dc65df33c5b9ee27440c56fb0293a47b769"),
              tuple(THIRD_VOTER, "71d8bdab37a7146778bd700e502b4268d338437d"));
    }
  }

  @Test
  void loadsTheGroupThatHadAFailover() {
    NodeAddress oldMaster = NodeAddress.parse("127.0.0.41:17001");
    NodeAddress master = NodeAddress.parse("127.0.0.42:17002");
    NodeAddress replica = NodeAddress.parse("127.0.0.43:17003");

    PersistentState.Group orders = loadAs(VOTER).orElseThrow().group("orders").orElseThrow();

    assertThat(orders.master()).isEqualTo(master);
    assertThat(orders.configEpoch()).isEqualTo(1);
    assertThat(orders.leaderEpoch()).isEqualTo(1);
    assertThat(orders.replicas()).containsExactlyInAnyOrder(oldMaster, replica);
    assertThat(orders.nodes().record())
        .isEqualTo(
            new GroupRecord(
                "afddcfb67d9fc9955294382d89a1cb70bf65a9c9",
                "",
                true,
                Map.of(
                    oldMaster, replica("c828b0074d5bb80b1c6c7f808399d0b050e02d4c"),
                    replica, replica("569dde348907d95eef95fe9953520aab1125be59"))));
    assertThat(orders.attached()).containsExactlyInAnyOrder(oldMaster, replica);
  }

  /** The release recorded no process for this group's master. */
  @Test
  void loadsTheGroupThatHadNoFailover() {
    NodeAddress replica = NodeAddress.parse("127.0.0.52:18002");

    PersistentState.Group carts = loadAs(VOTER).orElseThrow().group("carts").orElseThrow();

    assertThat(carts.master()).isEqualTo(NodeAddress.parse("127.0.0.51:18001"));
    assertThat(carts.configEpoch()).isZero();
    assertThat(carts.leaderEpoch()).isZero();
    assertThat(carts.replicas()).containsExactly(replica);
    assertThat(carts.nodes().record().runId()).isEmpty();
    assertThat(carts.nodes().record().members())
        .isEqualTo(Map.of(replica, replica("b266a061bf6f0963d9bb4f5fb74394fe445b427b")));
    assertThat(carts.attached()).containsExactly(replica);
  }

  /** The address is not a peer's, so only monitor.voter shows that the state is another voter's. */
  @Test
  void aVoterAtAnotherAddressDoesNotLoadTheState() {
    assertThat(loadAs(NodeAddress.parse("127.0.0.74:27004"))).isEmpty();
  }

  private static GroupRecord.Member replica(String runId) {
    return new GroupRecord.Member(runId, GroupRecord.Role.REPLICA, false);
  }
}
