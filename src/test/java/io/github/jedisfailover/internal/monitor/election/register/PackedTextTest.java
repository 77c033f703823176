package io.github.jedisfailover.internal.monitor.election.register;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.Adler32;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;

/** Checks the packed texts with a codec that, like earlier releases, knows only zlib and Base64. */
class PackedTextTest {
  private static final ElectionRecord RECORD = RandomRecords.any(new Random(1));
  private static final Heartbeat HEARTBEAT =
      new Heartbeat(
          RECORD,
          1,
          1,
          null,
          new Readiness(List.of(), List.of(), List.of()),
          false,
          0,
          Map.of(),
          Map.of(),
          false);

  @Test
  void aHeartbeatWithAChangeThatAdler32MissesIsRejected() throws IOException {
    String word = RecordText.encode(RECORD);
    String text = unzip(word);
    // Adler-32 does not change if three adjacent bytes change by +1, -2 and +1.
    char[] changed = text.toCharArray();
    int at = text.indexOf(RECORD.groupId());
    changed[at] += 1;
    changed[at + 1] -= 2;
    changed[at + 2] += 1;
    assertThat(adler32(new String(changed))).isEqualTo(adler32(text));

    String damaged = HEARTBEAT.text().replace(zip(text), zip(new String(changed)));

    assertThat(Heartbeat.parse(damaged)).isEmpty();
  }

  @Test
  void aHeartbeatOfAnEarlierReleaseIsRead() throws IOException {
    String released = zip(unzip(RecordText.encode(RECORD)));
    assertThat(Heartbeat.parse("heartbeat 1 1 " + released)).contains(HEARTBEAT);
  }

  /** The stream's length decides how Base64 groups the digits of the checksum. */
  @Test
  void earlierReleasesReadAWordOfAnyLength() throws IOException {
    String letters = RandomRecords.id(new Random(1));
    for (int length = 0; length <= letters.length(); length++) {
      String text = letters.substring(0, length);
      String word = PackedText.pack(text);
      assertThat(unzip(word)).isEqualTo(text);
      assertThat(PackedText.unpack(word)).isEqualTo(text);
    }
  }

  /** Redis 6.2 allows 1,000 characters in ignore-warnings, and the register has its own CRC-32. */
  @Test
  void theRegisterStoresOnlyTheStream() throws IOException {
    Register register = new Register(Register.Kind.READABLE, "", "run", 1, 1, RECORD);
    assertThat(register.text()).contains(":" + zip(unzip(RecordText.encode(RECORD))) + ":");
  }

  private static String zip(String text) throws IOException {
    try (InputStream in = new DeflaterInputStream(new ByteArrayInputStream(text.getBytes(UTF_8)))) {
      return Base64.getUrlEncoder().withoutPadding().encodeToString(in.readAllBytes());
    }
  }

  private static String unzip(String word) throws IOException {
    byte[] packed = Base64.getUrlDecoder().decode(word);
    try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static long adler32(String text) {
    Adler32 sum = new Adler32();
    sum.update(text.getBytes(UTF_8));
    return sum.getValue();
  }
}
