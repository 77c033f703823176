package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.election.register.Register;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/**
 * Reads the election state that release 0.11.0 wrote for three Redis 7.0 nodes with the default
 * settings. The first master was killed, replaced, and restarted from its file.
 */
class ReleasedSavedReplicasTest {
  @Test
  void keepsTheMarkThatTheFilesHaveTheAttachedReplicas() throws IOException {
    String setting =
        Files.readString(ElectionWord.FILES.resolve("saved-replicas/ignore-warnings.txt")).strip();

    Register register = Register.parse(setting);

    assertThat(register.record().savesAttached()).isTrue();
    assertThat(ElectionWord.in(register.text()).lines())
        .containsSubsequence(ElectionWord.in(setting).lines());
  }
}
