package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.store.VoteStore;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loads a state directory that release 56bcda74 wrote. This third layout adds the replication ID,
 * the persistence and the processes that have caught up. Three voters with {@code copies} 1
 * monitored a group whose master was killed, replaced, and restarted as a replica.
 */
class ReleasedReplicationStateTest {
  private static final Path RELEASED = Path.of("src/test/resources/released/state/replication-ids");
  private static final List<String> FILES =
      List.of("monitor.state", "monitor.voter", "monitor.nodes", "monitor.copies", "monitor.lock");
  private static final NodeAddress VOTER = NodeAddress.parse("127.0.0.71:27001");

  private PersistentState state;

  @BeforeEach
  void load(@TempDir Path directory) throws IOException {
    for (String file : FILES) {
      Files.copy(RELEASED.resolve(file), directory.resolve(file));
    }
    try (VoteStore store = VoteStore.inDirectory(directory, VOTER)) {
      state = store.load().orElseThrow();
    }
  }

  @Test
  void loadsTheReplicationState() {
    String master = "47fb5c6dd69b888107c5bdf2b202a7747bdf1482";
    String replicationId = "6030c40275f212ca1ed9b0b8e7534215d76fc35b";

    PersistentState.Nodes nodes = state.group("orders").orElseThrow().nodes();

    assertThat(nodes.record().runId()).isEqualTo(master);
    assertThat(nodes.record().replicationId()).isEqualTo(replicationId);
    assertThat(nodes.record().durable()).isFalse();
    assertThat(nodes.levelId()).isEqualTo(replicationId);
    assertThat(nodes.levelCopies()).isEqualTo(1);
    assertThat(nodes.level())
        .containsExactlyInAnyOrder(
            master,
            "9743026b773859fd69ad77083c728fcbfc1b845c",
            "fad0f9e14a72e60cf25a1a6a4ac101b44c48692c");
  }

  @Test
  void writesEveryLineAgain(@TempDir Path empty) throws IOException {
    try (VoteStore store = VoteStore.inDirectory(empty, VOTER)) {
      assertThat(store.load()).isEmpty();
      store.save(state);
    }

    for (String file : FILES) {
      assertThat(Files.readAllLines(empty.resolve(file)))
          .as(file)
          .containsAll(Files.readAllLines(RELEASED.resolve(file)));
    }
  }
}
