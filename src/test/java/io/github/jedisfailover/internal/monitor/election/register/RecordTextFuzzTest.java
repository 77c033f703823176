package io.github.jedisfailover.internal.monitor.election.register;

import static io.github.jedisfailover.internal.monitor.election.register.RandomRecords.damage;
import static io.github.jedisfailover.internal.monitor.election.register.RandomRecords.forEachSeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.Random;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each input comes from its seed. Use {@code -Dfuzz.inputs} and {@code -Dfuzz.first} for others.
 */
class RecordTextFuzzTest {
  @Test
  @Tag("random")
  void aRecordIsOneWordAndSurvivesTheRoundTrip() {
    forEachSeed(
        random -> {
          ElectionRecord record = RandomRecords.any(random);
          String word = RecordText.encode(record);
          assertThat(word).matches("[A-Za-z0-9_-]+");
          assertThat(RecordText.decode(word)).isEqualTo(record);
        });
  }

  @Test
  @Tag("random")
  void aDamagedWordIsRejectedOrUnchanged() {
    forEachSeed(
        random -> {
          ElectionRecord record = RandomRecords.any(random);
          assertThat(read(damage(RecordText.encode(record), random)).orElse(record))
              .isEqualTo(record);
        });
  }

  @Test
  @Tag("random")
  void damagedLinesAreRejectedOrGiveARecordThatCanBeWritten() {
    forEachSeed(
        random ->
            read(pack(damage(lines(RandomRecords.any(random)), random)))
                .ifPresent(
                    record -> {
                      assertThat(record.members().current()).isNotEmpty();
                      assertThat(record.next().sequence()).isPositive();
                      assertThat(RecordText.decode(RecordText.encode(record)))
                          .extracting(
                              ElectionRecord::term, ElectionRecord::master, ElectionRecord::members)
                          .containsExactly(record.term(), record.master(), record.members());
                    }));
  }

  @Test
  void linesOfALaterReleaseAreSkipped() {
    ElectionRecord record = RandomRecords.any(new Random(1));
    assertThat(read(pack("zone a b\n" + lines(record) + "\nnode weight 3"))).contains(record);
  }

  @Test
  void anEmptyFieldIsRejected() {
    String lines = lines(RandomRecords.any(new Random(1)));
    String word = pack(lines.replaceFirst("^group \\S+ ", "$0 "));
    assertThatIllegalArgumentException().isThrownBy(() -> RecordText.decode(word));
  }

  @Test
  void aWordThatExpandsEnormouslyIsRejected() {
    String word = pack(lines(RandomRecords.any(new Random(1))) + "\n".repeat(1_000_000));
    assertThatIllegalArgumentException().isThrownBy(() -> RecordText.decode(word));
  }

  private static Optional<ElectionRecord> read(String word) {
    try {
      return Optional.of(RecordText.decode(word));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static String lines(ElectionRecord record) {
    byte[] packed = Base64.getUrlDecoder().decode(RecordText.encode(record));
    return new String(
        drain(new InflaterInputStream(new ByteArrayInputStream(packed))), StandardCharsets.UTF_8);
  }

  private static String pack(String lines) {
    byte[] text = lines.getBytes(StandardCharsets.UTF_8);
    return Base64.getUrlEncoder()
        .encodeToString(drain(new DeflaterInputStream(new ByteArrayInputStream(text))));
  }

  private static byte[] drain(InputStream stream) {
    try (stream) {
      return stream.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
