package io.github.jedisfailover.internal.monitor.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SyncReplicaFileTest {
  private static final NodeAddress REPLICA = new NodeAddress("::1", 7001);

  @TempDir Path directory;

  private static PersistentState state(long epoch, NodeAddress... attached) {
    PersistentState.Group group =
        new PersistentState.Group(
            "orders", new NodeAddress("h", 1), epoch, epoch, List.of(), List.of());
    return new PersistentState(
        "a".repeat(40), epoch, List.of(group.withAttached(List.of(attached))));
  }

  private List<NodeAddress> loaded() {
    try (VoteStore store = VoteStore.inDirectory(directory)) {
      return store.load().orElseThrow().group("orders").orElseThrow().attached();
    }
  }

  private void save(PersistentState... states) throws IOException {
    try (VoteStore store = VoteStore.inDirectory(directory)) {
      store.load();
      for (PersistentState state : states) {
        store.save(state);
      }
    }
  }

  @Test
  void loadsTheSyncReplicasOfTheStoredEpoch() throws IOException {
    save(state(7, REPLICA));
    assertThat(loaded()).containsExactly(REPLICA);
    save(state(8));
    assertThat(loaded()).isEmpty();
  }

  @Test
  void writesNoFileWithoutSyncReplicas() throws IOException {
    save(state(7));
    assertThat(directory.resolve("monitor.copies")).doesNotExist();
  }

  /** A replica that is missing from the file could have the only copy of a write. */
  @Test
  void aDamagedFileIsRejected() throws IOException {
    save(state(7, REPLICA));
    Files.writeString(directory.resolve("monitor.copies"), "orders 7 ::1 7001\n");
    assertThatThrownBy(this::loaded)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("monitor.copies")
        .hasMessageContaining("line 1");
  }

  @Test
  void theErrorQuotesATruncatedLine() throws IOException {
    save(state(7, REPLICA));
    Path file = directory.resolve("monitor.copies");
    Files.writeString(file, Files.readString(file).replace(" 7001", ""));
    assertThatThrownBy(this::loaded)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("'orders 7 ::1'");
  }

  @Test
  void aVoteIsNotStoredIfTheSyncReplicaFileCannotBeWritten() throws IOException {
    save(state(7, REPLICA));
    Path file = directory.resolve("monitor.copies");
    Files.delete(file);
    Files.createDirectories(file.resolve("in-the-way"));
    try (VoteStore store = VoteStore.inDirectory(directory)) {
      assertThatThrownBy(() -> store.save(state(8, REPLICA)))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("monitor.copies");
    }
    Files.delete(file.resolve("in-the-way"));
    Files.delete(file);
    try (VoteStore store = VoteStore.inDirectory(directory)) {
      assertThat(store.load().orElseThrow().currentEpoch()).isEqualTo(7);
    }
  }
}
