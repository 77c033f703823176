package io.github.jedisfailover.internal.base.settings;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Removes the byte-order mark that some editors write at the start of a UTF-8 file. */
@NullMarked
final class ByteOrderMark {
  /** The mark as it is decoded from UTF-8, from ISO 8859-1 and from ASCII. */
  private static final Pattern MARK = Pattern.compile("^(\uFEFF|\u00EF\u00BB\u00BF|\uFFFD{3})");

  private ByteOrderMark() {}

  static String strip(String text) {
    return MARK.matcher(text).replaceFirst("");
  }
}
