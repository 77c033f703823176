package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads the election state that release a1b9c219 wrote for three Redis 7.0 nodes with host names.
 * The master {@code redis-0} was killed, replaced, and restarted from its file at a new address, so
 * its label differs from its run ID. The command {@code pause} ran last. The release rewrote the
 * files itself.
 */
class ReleasedLabelsTest {
  private static final int PORT = 17001;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "ignore-warnings.txt, 634fb23e",
    "redis-0.conf, 7a2a7413",
    "redis-1.conf, 634fb23e",
    "redis-2.conf, 00e8ad30"
  })
  void readsTheLabelsAndThePause(String file, String label) throws IOException {
    Register register = Register.parse(setting(file));

    assertThat(register.kind()).isEqualTo(Register.Kind.READABLE);
    assertThat(register.label()).isEqualTo(label);
    assertThat(register.record().paused()).isTrue();
    assertThat(register.record().labels())
        .containsExactly(
            saved("00e8ad30", "127.0.0.43", "redis-2"),
            saved("634fb23e", "127.0.0.42", "redis-1"),
            saved("7a2a7413", "127.0.0.44", "redis-0"));
  }

  /** Additional lines are compatible, because the release skips lines that it does not know. */
  @ParameterizedTest
  @ValueSource(strings = {"ignore-warnings.txt", "redis-0.conf", "redis-1.conf", "redis-2.conf"})
  void rewritesEveryLineAndTheLabel(String file) throws IOException {
    String released = setting(file);

    String written = Register.parse(released).text();

    assertThat(written)
        .startsWith("ARM64-COW-BUG " + ElectionWord.in(released).header())
        .endsWith(released.substring(released.indexOf(" jedis-failover-node=")));
    assertThat(ElectionWord.in(written).lines())
        .containsSubsequence(ElectionWord.in(released).lines());
  }

  private static String setting(String file) throws IOException {
    return Files.readString(ElectionWord.FILES.resolve("labels-and-pause").resolve(file))
        .replaceFirst("(?s).*ignore-warnings \"([^\"]*)\".*", "$1")
        .strip();
  }

  private static LabelledNode saved(String id, String ip, String name) {
    return new LabelledNode(
        id, new NodeAddress(ip, PORT), true, List.of(new NodeAddress(name, PORT)));
  }
}
