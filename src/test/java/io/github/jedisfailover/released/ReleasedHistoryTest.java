package io.github.jedisfailover.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.election.register.HistoryText;
import io.github.jedisfailover.internal.monitor.election.register.MasterHistory;
import io.github.jedisfailover.internal.monitor.election.register.MasterHistory.Change;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads the election state that release 53785e6f wrote for three Redis 7.0 nodes, with the preset
 * {@code standard}. The first master was killed, replaced, and restarted from its file. The command
 * {@code switchover} ran last. The release rewrote the files itself.
 */
class ReleasedHistoryTest {
  static final List<Change> CHANGES =
      List.of(
          new Change(
              0,
              1,
              1,
              1_798_882_227,
              "127.0.0.41:17001",
              "127.0.0.43:17003",
              "failover: the master does not answer (Connection refused, its replicas have lost"
                  + " their connections too)",
              "checkout on app-1"),
          new Change(
              1,
              2,
              2,
              1_798_882_240,
              "127.0.0.43:17003",
              "127.0.0.42:17002",
              "switchover",
              "cli on app-1"));

  private static final Pattern WORD =
      Pattern.compile(" jedis-failover-history=([\\w-]+)([0-9a-f]{8})(?: |$)");

  @ParameterizedTest
  @ValueSource(
      strings = {"ignore-warnings.txt", "redis-17001.conf", "redis-17002.conf", "redis-17003.conf"})
  void readsTheHistory(String file) throws IOException {
    Register register = Register.parse(setting(file));

    assertThat(register.kind()).isEqualTo(Register.Kind.READABLE);
    assertThat(MasterHistory.of(List.of(register), register.record()))
        .isEqualTo(new MasterHistory(0, CHANGES));
  }

  /** The release skips additional lines in the record, and additional fields in the history. */
  @Test
  void rewritesEveryLineOfTheRecordAndEveryFieldOfTheHistory() throws IOException {
    String released = setting("ignore-warnings.txt");
    Register register = Register.parse(released);
    String history = HistoryText.encode(new MasterHistory(0, CHANGES), register.record().groupId());

    String written = register.withHistory(history).text();

    assertThat(ElectionWord.in(written).lines())
        .containsSubsequence(ElectionWord.in(released).lines());
    assertThat(historyLines(written))
        .zipSatisfy(
            historyLines(released),
            (now, before) -> assertThat(now + "\t").startsWith(before + "\t"));
  }

  /** This method avoids the library's codec, which would accept its own changes of the format. */
  private static List<String> historyLines(String setting) throws IOException {
    Matcher word = WORD.matcher(setting);
    assertThat(word.find()).as("history in %s", setting).isTrue();
    CRC32 crc = new CRC32();
    crc.update(word.group(1).getBytes(UTF_8));
    assertThat(Long.parseLong(word.group(2), 16)).as("checksum").isEqualTo(crc.getValue());
    byte[] packed = Base64.getUrlDecoder().decode(word.group(1));
    try (InputStream text = new InflaterInputStream(new ByteArrayInputStream(packed))) {
      return List.of(new String(text.readAllBytes(), UTF_8).split("\n", -1));
    }
  }

  private static String setting(String file) throws IOException {
    return Files.readString(ElectionWord.FILES.resolve("history").resolve(file))
        .replaceFirst("(?s).*ignore-warnings \"([^\"]*)\".*", "$1")
        .strip();
  }
}
