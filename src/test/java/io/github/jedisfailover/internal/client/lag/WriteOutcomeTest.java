package io.github.jedisfailover.internal.client.lag;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lost master had the history {@code old}; the next one took it over until some offset. */
class WriteOutcomeTest {
  private static Position at(String text) {
    if (text == null) {
      return null;
    }
    String[] parts = text.split(" ");
    return new Position(parts[0], Long.parseLong(parts[1]));
  }

  private static WriteOutcome fate(String before, String bytes, String after, String until) {
    String[] next = until.split(" ");
    Progress said =
        new Progress(
            Progress.Kind.MASTER, new Position("new", 5_000), next[0], Long.parseLong(next[1]));
    LongStream lengths = LongStream.of();
    for (String length : bytes.split(" ")) {
      lengths = LongStream.concat(lengths, LongStream.of(Long.parseLong(length)));
    }
    return WriteOutcome.of(at(before), lengths, at(after), said);
  }

  /** The end of a common history is the first byte that is not shared. */
  @ParameterizedTest(name = "before {0}, {1} bytes, after {2}, common until {3}: {4}")
  @CsvSource(
      nullValues = "-",
      value = {
        "old 100, 30, old 130, old 131, KEPT",
        "old 100, 30, old 130, old 500, KEPT",
        "-, 0, old 130, old 131, KEPT",
        "-, 0, new 130, old 50, KEPT", // the same master: only the connection was lost
        "old 100, 30, old 130, old 130, LOST", // no replica runs a part of a command
        "old 100, 30, old 130, old 101, LOST",
        "old 100, 30, old 130, old 90, LOST",
        "-, 30, old 130, old 101, UNKNOWN",
        // no reply:
        "old 100, 30, -, old 101, LOST",
        "old 100, 30, -, old 130, LOST", // 29 bytes more
        "old 100, 30, -, old 131, UNKNOWN",
        "old 100, 30, -, old 132, LOST", // beside it no command has room in 1 byte
        "old 100, 30, -, old 144, LOST",
        "old 100, 30, -, old 145, UNKNOWN", // a PING has
        "old 100, 36, -, old 138, LOST", // one question for the replicas' offsets
        "old 100, 30 37, -, old 138, UNKNOWN", // or the other command
        "old 100, 30 50, -, old 120, LOST",
        "old 100, 0, -, old 101, LOST",
        "old 100, 0, -, old 102, UNKNOWN",
        "old 100, 30, -, other 101, UNKNOWN", // there was a third master in between
        "-, 30, -, old 101, UNKNOWN"
      })
  void isWhatTheOffsetsAllow(
      String before, String bytes, String after, String until, WriteOutcome expected) {
    assertThat(fate(before, bytes, after, until)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"IN_STEP", "CUT_OFF", "SYNCING"})
  void aReplicaTellsNothing(Progress.Kind kind) {
    Progress said = new Progress(kind, new Position("old", 500), "older", 10);
    assertThat(WriteOutcome.of(at("old 100"), LongStream.of(30), at("old 130"), said))
        .isEqualTo(WriteOutcome.UNKNOWN);
  }
}
