package io.github.jedisfailover.internal.monitor.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState.Nodes;
import io.github.jedisfailover.internal.monitor.wire.NodeLinesTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunIdFileTest {
  @TempDir Path directory;

  private static PersistentState.Group group(String name, Nodes nodes) {
    return new PersistentState.Group(name, NodeLinesTest.MASTER, 1, 1, List.of(), List.of())
        .with(nodes);
  }

  private void save() throws IOException {
    try (VoteStore store = VoteStore.inDirectory(directory)) {
      store.load();
      store.save(
          new PersistentState(
              "a".repeat(40),
              1,
              List.of(group("orders-2", NodeLinesTest.NODES), group("orders", Nodes.NONE))));
    }
  }

  private Nodes loaded(String name) {
    try (VoteStore store = VoteStore.inDirectory(directory)) {
      return store.load().orElseThrow().group(name).orElseThrow().nodes();
    }
  }

  private Path file() {
    return directory.resolve("monitor.nodes");
  }

  @Test
  void eachGroupGetsItsOwnRecordBack() throws IOException {
    save();
    assertThat(loaded("orders-2")).isEqualTo(NodeLinesTest.NODES);
    assertThat(loaded("orders")).isEqualTo(Nodes.NONE);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 11})
  void linesOfAnotherEpochAreIgnored(int epoch) throws IOException {
    save();
    Files.writeString(
        file(), Files.readString(file()).replace("orders-2 1 ", "orders-2 " + epoch + " "));
    assertThat(loaded("orders-2")).isEqualTo(Nodes.NONE);
  }

  @Test
  void damagedAndUnknownLinesDoNotAffectTheOthers() throws IOException {
    save();
    Files.writeString(
        file(),
        Files.readString(file()) + "\norders-2\norders-2 1 later value\norders-2 1 replica h 7");
    assertThat(loaded("orders-2")).isEqualTo(NodeLinesTest.NODES);
  }

  @Test
  void theVotesLoadWithoutAReadableFile() throws IOException {
    save();
    Files.writeString(file(), Files.readString(file()).replace("processes 1", "processes 2"));
    assertThat(loaded("orders-2")).as("another format").isEqualTo(Nodes.NONE);
    Files.write(file(), new byte[] {-1, -2, 0});
    assertThat(loaded("orders-2")).as("not UTF-8").isEqualTo(Nodes.NONE);
    Files.delete(file());
    assertThat(loaded("orders-2")).as("missing").isEqualTo(Nodes.NONE);
  }

  @Test
  void theVotesAreStoredIfTheFileCannotBeWritten() throws IOException {
    Files.createDirectories(file().resolve("obstacle"));
    save();
    assertThat(loaded("orders-2")).isEqualTo(Nodes.NONE);
  }
}
