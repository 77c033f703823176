package io.github.jedisfailover.internal.monitor.election.register;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.jspecify.annotations.NullMarked;

/**
 * Packs a text into one word: a zlib stream in Base64, followed by eight hexadecimal digits with
 * the CRC-32 of that Base64. zlib's own Adler-32 misses some changes of a few characters.
 *
 * <p>Earlier releases write no CRC-32. They decode the digits as six bytes after the end of the
 * stream, and ignore them.
 */
@NullMarked
final class PackedText {
  private static final int MAX_TEXT_BYTES = 64 * 1024;
  private static final int CHECKSUM_LENGTH = 8;

  private PackedText() {}

  static String pack(String text) {
    byte[] packed = deflate(text.getBytes(StandardCharsets.UTF_8));
    String body = Base64.getUrlEncoder().withoutPadding().encodeToString(packed);
    return body + checksum(body);
  }

  /** Shortens a result of {@link #pack} for a format that has its own checksum. */
  static String withoutChecksum(String word) {
    return word.substring(0, word.length() - CHECKSUM_LENGTH);
  }

  /** Returns whether the word ends with the checksum of its other characters. */
  static boolean hasChecksum(String word) {
    return word.length() > CHECKSUM_LENGTH && word.endsWith(checksum(withoutChecksum(word)));
  }

  /**
   * Accepts a word with its checksum, or one that ends with the stream. A format that always has
   * the checksum must also call {@link #hasChecksum}.
   *
   * @throws IllegalArgumentException if the word is damaged
   */
  static String unpack(String word) {
    byte[] packed = Base64.getUrlDecoder().decode(word);
    Inflater inflater = new Inflater();
    try {
      inflater.setInput(packed);
      byte[] text = new byte[Math.min(MAX_TEXT_BYTES, 32 * packed.length)];
      int length = inflater.inflate(text);
      if (!inflater.finished()) {
        throw new IllegalArgumentException("it is truncated or too long");
      }
      if (inflater.getRemaining() > 0 && !hasChecksum(word)) {
        throw new IllegalArgumentException("its checksum is wrong");
      }
      return new String(text, 0, length, StandardCharsets.UTF_8);
    } catch (DataFormatException e) {
      throw new IllegalArgumentException("it cannot be decompressed", e);
    } finally {
      inflater.end();
    }
  }

  private static byte[] deflate(byte[] text) {
    Deflater deflater = new Deflater();
    try {
      deflater.setInput(text);
      deflater.finish();
      byte[] packed = new byte[2 * text.length + 64];
      return Arrays.copyOf(packed, deflater.deflate(packed));
    } finally {
      deflater.end();
    }
  }

  private static String checksum(String body) {
    CRC32 crc = new CRC32();
    crc.update(body.getBytes(StandardCharsets.US_ASCII));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }
}
