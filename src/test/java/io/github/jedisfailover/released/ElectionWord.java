package io.github.jedisfailover.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

/**
 * The election state in {@code ignore-warnings}, in the format of release 56bcda74. This class does
 * not use the library's codec, so that a change of that codec cannot change the tests' input.
 *
 * @param header the format, the run ID, the client ID and the promised term
 * @param body the decompressed record
 */
record ElectionWord(String header, String body) {
  /**
   * Contains the state that 56bcda74 wrote to three Redis 6.2 nodes, after the first master was
   * killed, replaced, and restarted as a replica. {@code ignore-warnings.txt} is the new master's
   * setting. The other files are the output of {@code CONFIG REWRITE} without the lines {@code dir}
   * and {@code logfile}.
   *
   * <p>{@code host-names} is from bc0b7ca8; see {@link ReleasedHostNamesTest}. Its files also omit
   * {@code latency-tracking-info-percentiles}, which Redis 6.2 rejects. So do those of {@code
   * labels-and-pause}, which is from a1b9c219; see {@link ReleasedLabelsTest}. The same applies to
   * {@code history}, which is from 53785e6f; see {@link ReleasedHistoryTest}. {@code rewrite-proof}
   * and {@code promotion} are from 0.10.0; see {@link ReleasedRewriteProofTest}. {@code
   * saved-replicas} is from 0.11.0; see {@link ReleasedSavedReplicasTest}.
   */
  static final Path FILES = Path.of("src/test/resources/released/election");

  private static final Pattern WORD =
      Pattern.compile("((jedis-failover:1:\\p{XDigit}{40}:\\d+:\\d+:)([\\w-]+)):(\\p{XDigit}+)");

  /**
   * Finds the word in a setting or a configuration file, and fails if its format or checksum is
   * wrong.
   */
  static ElectionWord in(String text) throws IOException {
    Matcher word = WORD.matcher(text);
    assertThat(word.find()).as("election state of format 1 in %s", text).isTrue();
    assertThat(word.group(4)).as("checksum").isEqualTo(checksum(word.group(1)));
    byte[] packed = Base64.getUrlDecoder().decode(word.group(3));
    try (InputStream body = new InflaterInputStream(new ByteArrayInputStream(packed))) {
      return new ElectionWord(word.group(2), new String(body.readAllBytes(), UTF_8));
    }
  }

  /** Replaces the addresses in a configuration file, including those inside the word. */
  static String move(String file, Moved moved) throws IOException {
    ElectionWord word = in(file);
    byte[] body = moved.text(word.body).getBytes(UTF_8);
    try (InputStream packed = new DeflaterInputStream(new ByteArrayInputStream(body))) {
      String text =
          word.header
              + Base64.getUrlEncoder().withoutPadding().encodeToString(packed.readAllBytes());
      return WORD.matcher(moved.text(file)).replaceFirst(text + ":" + checksum(text));
    }
  }

  private static String checksum(String text) {
    CRC32 crc = new CRC32();
    crc.update(text.getBytes(UTF_8));
    return Long.toHexString(crc.getValue());
  }

  List<String> lines() {
    return body.lines().toList();
  }
}
