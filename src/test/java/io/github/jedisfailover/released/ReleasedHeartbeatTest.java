package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.message.ErrorCounts;
import io.github.jedisfailover.internal.monitor.core.message.JudgedErrors;
import io.github.jedisfailover.internal.monitor.election.register.AnnouncedSettings;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads heartbeats that release 8bcd6835 published for three Redis 6.2 nodes. A script had failed
 * on every node, and one replica had also rejected {@code FLUSHDB}. A switchover then promoted that
 * replica. The heartbeat {@code recommended-preset} is from release e9481d0f and Redis 7.0.
 */
class ReleasedHeartbeatTest {
  private static final NodeAddress FIRST_MASTER = NodeAddress.parse("127.0.83.1:24829");
  private static final NodeAddress INTACT = NodeAddress.parse("127.0.83.2:15815");
  private static final NodeAddress DIVERGED = NodeAddress.parse("127.0.83.3:26798");

  private static String message(String name) throws IOException {
    return Files.readString(ElectionWord.FILES.resolve("heartbeats/" + name + ".txt")).strip();
  }

  @ParameterizedTest
  @CsvSource({"diverged-replica, DIVERGED", "diverged-master, DIVERGED_MASTER"})
  void readsTheVerdict(String name, AvoidReason verdict) throws IOException {
    Heartbeat heartbeat = Heartbeat.parse(message(name)).orElseThrow();

    assertThat(heartbeat.topology().avoided()).isEqualTo(Map.of(DIVERGED, verdict));
  }

  @Test
  void readsTheErrorCounters() throws IOException {
    Heartbeat heartbeat = Heartbeat.parse(message("diverged-master")).orElseThrow();

    assertThat(heartbeat.record().master()).isEqualTo(DIVERGED);
    assertThat(heartbeat.judgedErrors())
        .containsOnlyKeys(FIRST_MASTER, INTACT)
        .containsEntry(
            INTACT,
            new JudgedErrors(
                "6dc130bf2ef8d933f41e37497f6e3df17a965661",
                new ErrorCounts(1, 2, Map.of(ErrorCounts.SCRIPTS, 1L))));
  }

  @Test
  void readsTheLeadersSettings() throws IOException {
    Heartbeat heartbeat = Heartbeat.parse(message("recommended-preset")).orElseThrow();

    assertThat(heartbeat.settings())
        .containsEntry(AnnouncedSettings.DOWN_AFTER, "30s")
        .containsEntry(AnnouncedSettings.UNREACHABLE_AFTER, "3s")
        .containsEntry(AnnouncedSettings.HUNG_AFTER, "10s");
  }

  /** The first line ends with the packed record, which may get additional fields. */
  @ParameterizedTest
  @ValueSource(strings = {"diverged-replica", "diverged-master", "recommended-preset"})
  void writesEveryLineAgainInTheReleasedFormat(String name) throws IOException {
    String released = message(name);
    int recordStart = released.lastIndexOf(' ', released.indexOf('\n')) + 1;

    String written = Heartbeat.parse(released).orElseThrow().text();

    assertThat(written).startsWith(released.substring(0, recordStart));
    assertThat(written.lines()).containsAll(released.lines().skip(1).toList());
  }
}
