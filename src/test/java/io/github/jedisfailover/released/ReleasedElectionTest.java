package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the election state that release 56bcda74 wrote; see {@link ElectionWord#FILES}. */
class ReleasedElectionTest {
  private static final NodeAddress OLD_MASTER = NodeAddress.parse("127.0.0.41:17001");
  private static final NodeAddress MASTER = NodeAddress.parse("127.0.0.42:17002");
  private static final NodeAddress REPLICA = NodeAddress.parse("127.0.0.43:17003");

  private static String setting(String state) throws IOException {
    return Files.readString(ElectionWord.FILES.resolve(state).resolve("ignore-warnings.txt"))
        .strip();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "without-copies, 0, b96ee6295fa290a3, 11, 14",
    "with-copies, 1, fa8ab35251e8140f, 13, 16"
  })
  void readsTheRegister(String state, int copies, String groupId, long sequence, long clientId)
      throws IOException {
    Register register = Register.parse(setting(state));

    assertThat(register.kind()).isEqualTo(Register.Kind.READABLE);
    assertThat(register.operatorWords()).isEqualTo("ARM64-COW-BUG");
    assertThat(register.clientId()).isEqualTo(clientId);
    assertThat(register.promised()).isEqualTo(1);
    ElectionRecord record = register.record();
    assertThat(record.groupId()).isEqualTo(groupId);
    assertThat(record.term()).isEqualTo(1);
    assertThat(record.sequence()).isEqualTo(sequence);
    assertThat(record.copies()).isEqualTo(copies);
    assertThat(record.downAfterMillis()).isEqualTo(2_000);
    assertThat(record.suspect()).isFalse();
    assertThat(record.confirmed()).isTrue();
    assertThat(record.currentEpoch()).isEqualTo(1);
    assertThat(record.members()).isEqualTo(Members.of(Set.of(OLD_MASTER, MASTER, REPLICA)));
    assertThat(record.master()).isEqualTo(MASTER);
    assertThat(record.masterRunId()).isEqualTo(register.runId());
    PersistentState.Group group = record.group();
    assertThat(group.name()).isEqualTo("orders");
    assertThat(group.configEpoch()).isEqualTo(1);
    assertThat(group.leaderEpoch()).isEqualTo(1);
    assertThat(group.replicas()).containsExactly(OLD_MASTER, REPLICA);
    assertThat(group.attached()).isEqualTo(copies == 0 ? List.of() : group.replicas());
    assertThat(group.nodes().record().members()).containsOnlyKeys(OLD_MASTER, REPLICA);
    assertThat(group.nodes().level()).hasSize(copies == 0 ? 0 : 3);
  }

  /** Additional lines are compatible, because the release skips lines that it does not know. */
  @ParameterizedTest
  @ValueSource(strings = {"without-copies", "with-copies"})
  void writesEveryLineAgainInTheReleasedFormat(String state) throws IOException {
    ElectionWord released = ElectionWord.in(setting(state));

    ElectionWord written = ElectionWord.in(Register.parse(setting(state)).text());

    assertThat(written.header()).isEqualTo(released.header());
    assertThat(written.lines()).containsAll(released.lines());
  }
}
