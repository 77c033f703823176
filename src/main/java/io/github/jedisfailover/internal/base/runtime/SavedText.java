package io.github.jedisfailover.internal.base.runtime;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * Text files as people and their editors save them: with a byte-order mark or without, in UTF-8 or
 * UTF-16. What a file says is the same in each.
 */
@NullMarked
public final class SavedText {
  private static final char MARK = '\uFEFF';
  private static final int LOW_BYTE = 0xFF;

  private SavedText() {}

  /** Of a file whose text is UTF-8 if nothing in it says otherwise. */
  public static String read(Path file) throws IOException {
    return text(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  /** Of a file whose words may be any bytes, as in Redis: one {@code char} per byte. */
  public static String readBytes(Path file) throws IOException {
    return bytes(Files.readAllBytes(file));
  }

  /**
   * As {@link #readBytes}.
   *
   * @param saved all that a file or a pipe had
   */
  public static String bytes(byte[] saved) {
    Charset wide = wide(saved);
    if (wide == null) {
      String text = new String(saved, StandardCharsets.ISO_8859_1);
      return isMarked(saved) ? text.substring(3) : text;
    }
    byte[] plain = text(saved, wide).getBytes(StandardCharsets.UTF_8);
    return new String(plain, StandardCharsets.ISO_8859_1);
  }

  private static String text(byte[] saved, Charset usual) {
    Charset wide = wide(saved);
    String text = new String(saved, wide == null ? usual : wide);
    return text.indexOf(MARK) == 0 ? text.substring(1) : text;
  }

  private static boolean isMarked(byte[] saved) {
    return saved.length >= 3
        && at(saved, 0) == 0xEF
        && at(saved, 1) == 0xBB
        && at(saved, 2) == 0xBF;
  }

  /** The UTF-16 that a file is in, by its mark or its first characters; else {@code null}. */
  private static Charset wide(byte[] saved) {
    if (saved.length < 2 || saved.length % 2 != 0) {
      return null;
    }
    if (at(saved, 0) == 0xFF && at(saved, 1) == 0xFE || isZeroAt(saved, 1)) {
      return StandardCharsets.UTF_16LE;
    }
    boolean big = at(saved, 0) == 0xFE && at(saved, 1) == 0xFF || isZeroAt(saved, 0);
    return big ? StandardCharsets.UTF_16BE : null;
  }

  /** In each of the first characters, and nowhere else. */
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
