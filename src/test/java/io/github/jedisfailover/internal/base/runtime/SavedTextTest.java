package io.github.jedisfailover.internal.base.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedTextTest {
  private static final String CONTENT = "requirepass schlüssel\r\nport 1\n";

  @TempDir Path directory;

  private Path saved(byte... bytes) throws IOException {
    return Files.write(directory.resolve("file"), bytes);
  }

  @ParameterizedTest(name = "{0}, mark {1}")
  @CsvSource({
    "UTF-8, false",
    "UTF-8, true",
    "UTF-16LE, false",
    "UTF-16LE, true",
    "UTF-16BE, false",
    "UTF-16BE, true"
  })
  void readsUtf8AndUtf16WithOrWithoutAByteOrderMark(Charset charset, boolean marked)
      throws IOException {
    Path file = saved(((marked ? "\uFEFF" : "") + CONTENT).getBytes(charset));
    assertThat(SavedText.read(file)).isEqualTo(CONTENT);
    byte[] words = SavedText.readBytes(file).getBytes(StandardCharsets.ISO_8859_1);
    assertThat(new String(words, StandardCharsets.UTF_8)).isEqualTo(CONTENT);
  }

  /** A password may contain arbitrary bytes. */
  @Test
  void preservesBytesThatAreNotValidUtf8() throws IOException {
    byte[] bytes = {'a', ' ', (byte) 0xFF, (byte) 0xE9, '\n'};
    assertThat(SavedText.readBytes(saved(bytes)).getBytes(StandardCharsets.ISO_8859_1))
        .isEqualTo(bytes);
  }

  @Test
  void anEmptyFileOrALoneByteOrderMarkIsReadAsEmpty() throws IOException {
    assertThat(SavedText.read(saved())).isEmpty();
    assertThat(SavedText.readBytes(saved((byte) 0xEF, (byte) 0xBB, (byte) 0xBF))).isEmpty();
  }
}
