package io.github.jedisfailover.internal.client.pool.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With replies that real servers gave. */
class ReplicationTest {
  private static String captured(String name) throws IOException {
    String file = "/io/github/jedisfailover/internal/monitor/wire/info-" + name + ".txt";
    try (InputStream in = ReplicationTest.class.getResourceAsStream(file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "6.2-replica, true",
    "7.0-replica, true",
    "6.2-replica-alone, true", // its master is gone: it has what it copied until then
    "7.0-replica-alone, true",
    "6.2-master, false",
    "7.0-master, false"
  })
  void whoHasACopy(String name, boolean has) throws IOException {
    assertThat(Replication.hasCopy(captured(name), false)).isEqualTo(has);
  }

  @ParameterizedTest
  @ValueSource(strings = {"6.2-master", "7.0-master"})
  void oneThatWasPromotedHasItStill(String name) throws IOException {
    assertThat(Replication.hasCopy(captured(name), true)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"6.2-replica-alone", "7.0-replica-alone"})
  void oneThatWasStartedAnewHasNone(String name) throws IOException {
    String never =
        captured(name)
            .replaceFirst(
                "master_link_down_since_seconds:\\d+", "master_link_down_since_seconds:-1");
    assertThat(Replication.hasCopy(never, true)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"6.2-replica", "7.0-replica"})
  void oneThatIsBeingFilledHasNone(String name) throws IOException {
    String syncing = captured(name).replace("sync_in_progress:0", "sync_in_progress:1");
    assertThat(Replication.hasCopy(syncing, true)).isFalse();
  }
}
