package io.github.jedisfailover.internal.client.lag;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The failed master had the replication ID {@code old}. The new master shares that replication
 * stream up to a given offset.
 */
class WriteOutcomeTest {
  private static Position at(String text) {
    if (text == null) {
      return null;
    }
    String[] parts = text.split(" ");
    return new Position(parts[0], Long.parseLong(parts[1]));
  }

  private static WriteOutcome outcome(String before, String bytes, String after, String until) {
    String[] next = until.split(" ");
    Progress progress =
        new Progress(
            Progress.Kind.MASTER, new Position("new", 5_000), next[0], Long.parseLong(next[1]));
    LongStream lengths = LongStream.of();
    for (String length : bytes.split(" ")) {
      lengths = LongStream.concat(lengths, LongStream.of(Long.parseLong(length)));
    }
    return WriteOutcome.of(at(before), lengths, at(after), progress);
  }

  /** The offset {@code until} is the first byte that the two masters do not share. */
  @ParameterizedTest(name = "before {0}, {1} bytes, after {2}, common until {3}: {4}")
  @CsvSource(
      nullValues = "-",
      value = {
        "old 100, 30, old 130, old 131, KEPT",
        "old 100, 30, old 130, old 500, KEPT",
        "-, 0, old 130, old 131, KEPT",
        "-, 0, new 130, old 50, KEPT", // Only the connection failed, not the master.
        "old 100, 30, old 130, old 130, LOST", // A replica never executes a partial command.
        "old 100, 30, old 130, old 101, LOST",
        "old 100, 30, old 130, old 90, LOST",
        "-, 30, old 130, old 101, UNKNOWN",
        // no reply:
        "old 100, 30, -, old 101, LOST",
        "old 100, 30, -, old 130, LOST", // Only 29 more bytes were replicated.
        "old 100, 30, -, old 131, UNKNOWN",
        "old 100, 30, -, old 132, LOST", // No other command fits in the 1 extra byte.
        "old 100, 30, -, old 144, LOST",
        "old 100, 30, -, old 145, UNKNOWN", // A PING fits in the 14 extra bytes.
        "old 100, 36, -, old 138, LOST", // The 37 bytes are one REPLCONF GETACK.
        "old 100, 30 37, -, old 138, UNKNOWN", // The 37 bytes may be the second command.
        "old 100, 30 50, -, old 120, LOST",
        "old 100, 0, -, old 101, LOST",
        "old 100, 0, -, old 102, UNKNOWN",
        "old 100, 30, -, other 101, UNKNOWN", // There was a third master in between.
        "-, 30, -, old 101, UNKNOWN"
      })
  void derivesTheOutcomeFromReplicationOffsets(
      String before, String bytes, String after, String until, WriteOutcome expected) {
    assertThat(outcome(before, bytes, after, until)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"IN_STEP", "CUT_OFF", "SYNCING"})
  void theOutcomeIsUnknownIfTheOffsetsComeFromAReplica(Progress.Kind kind) {
    Progress progress = new Progress(kind, new Position("old", 500), "older", 10);
    assertThat(WriteOutcome.of(at("old 100"), LongStream.of(30), at("old 130"), progress))
        .isEqualTo(WriteOutcome.UNKNOWN);
  }
}
