package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.store.VoteStore;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads the state that release bc0b7ca8 wrote for three Redis 7.0 nodes with host names, once with
 * node election and once with three voters and {@code copies} 1.
 *
 * <p>In {@code host-names}, the master {@code redis-0} was killed, replaced, and recreated at a new
 * address. In {@code reused-address}, {@code redis-2} then stopped and {@code redis-0} took its
 * address. Only the order of the names shows which node has that address.
 */
class ReleasedHostNamesTest {
  private static final Path STATES = Path.of("src/test/resources/released/state");
  private static final Path SETTING = ElectionWord.FILES.resolve("host-names/ignore-warnings.txt");
  private static final List<String> FILES =
      List.of("monitor.state", "monitor.voter", "monitor.nodes", "monitor.copies", "monitor.lock");
  private static final NodeAddress VOTER = NodeAddress.parse("127.0.0.71:27001");

  @TempDir Path directory;

  @Test
  void readsTheNamesInTheElectionState() throws IOException {
    Register register = Register.parse(Files.readString(SETTING).strip());

    assertThat(register.kind()).isEqualTo(Register.Kind.READABLE);
    assertNames(register.record().group(), 17001, "127.0.0.44", "127.0.0.41");
  }

  @Test
  void rewritesEveryLineOfTheElectionState() throws IOException {
    String setting = Files.readString(SETTING).strip();
    ElectionWord released = ElectionWord.in(setting);

    ElectionWord written = ElectionWord.in(Register.parse(setting).text());

    assertThat(written.header()).isEqualTo(released.header());
    assertRewritten(written.lines(), released.lines());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"host-names, 127.0.0.44, 127.0.0.41", "reused-address, 127.0.0.43, 127.0.0.44"})
  void readsTheNamesInTheStateDirectory(String state, String current, String former)
      throws IOException {
    assertNames(load(state).group("mymaster").orElseThrow(), 17011, current, former);
  }

  @ParameterizedTest
  @ValueSource(strings = {"host-names", "reused-address"})
  void rewritesEveryLineOfTheStateDirectory(String state, @TempDir Path empty) throws IOException {
    try (VoteStore store = VoteStore.inDirectory(empty, VOTER)) {
      assertThat(store.load()).isEmpty();
      store.save(load(state));
    }

    for (String file : FILES) {
      assertRewritten(
          Files.readAllLines(empty.resolve(file)),
          Files.readAllLines(STATES.resolve(state).resolve(file)));
    }
  }

  private PersistentState load(String state) throws IOException {
    for (String file : FILES) {
      Files.copy(STATES.resolve(state).resolve(file), directory.resolve(file));
    }
    try (VoteStore store = VoteStore.inDirectory(directory, VOTER)) {
      return store.load().orElseThrow();
    }
  }

  private static void assertNames(
      PersistentState.Group group, int port, String current, String former) {
    assertThat(group.master()).isEqualTo(new NodeAddress("127.0.0.42", port));
    assertThat(group.nodes().names())
        .containsExactly(
            entry(new NodeAddress("redis-1", port), group.master()),
            entry(new NodeAddress("redis-2", port), new NodeAddress("127.0.0.43", port)),
            entry(new NodeAddress("redis-0", port), new NodeAddress(current, port)));
    assertThat(group.nodes().former()).containsExactly(new NodeAddress(former, port));
  }

  /** Additional lines are compatible, but the names must keep their order. */
  private static void assertRewritten(List<String> written, List<String> released) {
    assertThat(written).containsAll(released);
    assertThat(names(written)).isEqualTo(names(released));
  }

  private static List<String> names(List<String> lines) {
    return lines.stream().filter(line -> line.contains(" seed ")).toList();
  }
}
