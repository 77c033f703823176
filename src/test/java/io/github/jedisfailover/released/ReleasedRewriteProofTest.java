package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Promotion;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.election.register.SaveProof;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads the election state that release 0.10.0 wrote for three Redis 7.0 nodes that allow rewrites.
 * The first master was killed, replaced, and restarted from its file. A second client then took
 * over. The release rewrote the files itself.
 *
 * <p>A promotion stays in the record only until its commit. For {@code promotion}, the release's
 * codec therefore added one to the state in {@code with-copies}.
 */
class ReleasedRewriteProofTest {
  private static String setting(String state) throws IOException {
    return Files.readString(ElectionWord.FILES.resolve(state).resolve("ignore-warnings.txt"))
        .strip();
  }

  @Test
  void acceptsTheProofOfTheRunningMaster() throws IOException {
    String info = "run_id:53b33529e3345f0172dbdcfe59118d50b1eda535\r\nrole:master\r\n";
    NodeReport master =
        NodeReport.of(
                NodeAddress.parse("127.0.0.42:17002"),
                info,
                List.of(Register.SETTING, setting("rewrite-proof")))
            .orElseThrow();

    assertThat(SaveProof.heldBy(master)).map(SaveProof::digest).contains("e6ca80fde3bebf83");
  }

  @Test
  void readsAPromotionThatWasNotCommitted() throws IOException {
    assertThat(Register.parse(setting("promotion")).record().promotions())
        .containsExactly(
            new Promotion("9".repeat(40), "f8b8791ad2f81f0ebd896902ff3545819019e1d2", 4711));
  }

  /** Additional lines are compatible, because the release skips lines that it does not know. */
  @ParameterizedTest
  @ValueSource(strings = {"rewrite-proof", "promotion"})
  void writesEveryLineAgain(String state) throws IOException {
    ElectionWord released = ElectionWord.in(setting(state));

    ElectionWord written = ElectionWord.in(Register.parse(setting(state)).text());

    assertThat(written.header()).isEqualTo(released.header());
    assertThat(written.lines()).containsSubsequence(released.lines());
  }
}
