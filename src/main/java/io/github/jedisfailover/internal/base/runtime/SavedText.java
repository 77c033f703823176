package io.github.jedisfailover.internal.base.runtime;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads text files in UTF-8 or UTF-16, with or without a byte-order mark, as editors save them. */
@NullMarked
public final class SavedText {
  private static final char MARK = '\uFEFF';
  private static final int LOW_BYTE = 0xFF;

  private SavedText() {}

  /** Reads a file as UTF-8, unless its first bytes show that it is UTF-16. */
  public static String read(Path file) throws IOException {
    return text(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  /** Reads a file whose values may be any bytes, as in Redis, with one {@code char} per byte. */
  public static String readBytes(Path file) throws IOException {
    return bytes(Files.readAllBytes(file));
  }

  /** Decodes the whole content of a file or pipe as {@link #readBytes} does. */
  public static String bytes(byte[] saved) {
    Charset utf16 = utf16(saved);
    if (utf16 == null) {
      String text = new String(saved, StandardCharsets.ISO_8859_1);
      return hasUtf8Mark(saved) ? text.substring(3) : text;
    }
    byte[] plain = text(saved, utf16).getBytes(StandardCharsets.UTF_8);
    return new String(plain, StandardCharsets.ISO_8859_1);
  }

  private static String text(byte[] saved, Charset fallback) {
    Charset utf16 = utf16(saved);
    String text = new String(saved, utf16 == null ? fallback : utf16);
    return text.indexOf(MARK) == 0 ? text.substring(1) : text;
  }

  private static boolean hasUtf8Mark(byte[] saved) {
    return saved.length >= 3
        && at(saved, 0) == 0xEF
        && at(saved, 1) == 0xBB
        && at(saved, 2) == 0xBF;
  }

  /**
   * Detects UTF-16 by the mark or the first characters; returns {@code null} for other encodings.
   */
  private static @Nullable Charset utf16(byte[] saved) {
    if (saved.length < 2 || saved.length % 2 != 0) {
      return null;
    }
    if (at(saved, 0) == 0xFF && at(saved, 1) == 0xFE || isZeroAt(saved, 1)) {
      return StandardCharsets.UTF_16LE;
    }
    boolean big = at(saved, 0) == 0xFE && at(saved, 1) == 0xFF || isZeroAt(saved, 0);
    return big ? StandardCharsets.UTF_16BE : null;
  }

  /** Whether exactly this byte, 0 or 1, is zero in each of the first two UTF-16 code units. */
  private static boolean isZeroAt(byte[] saved, int half) {
    return saved.length >= 4
        && saved[half] == 0
        && saved[half + 2] == 0
        && saved[1 - half] != 0
        && saved[3 - half] != 0;
  }

  private static int at(byte[] saved, int index) {
    return saved[index] & LOW_BYTE;
  }
}
