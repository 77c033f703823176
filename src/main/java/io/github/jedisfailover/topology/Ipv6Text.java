package io.github.jedisfailover.topology;

import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;

/**
 * Normalizes the text of IPv6 addresses. For example, Java writes {@code 0:0:0:0:0:0:0:1} where
 * Redis writes {@code ::1}.
 */
@NullMarked
final class Ipv6Text {
  private static final int GROUPS = 8;
  private static final int HEX = 16;
  private static final int IPV4_BYTES = 4;

  /** The groups that precede the IPv4 address in an IPv4-mapped address. */
  private static final int[] IPV4_PREFIX = {0, 0, 0, 0, 0, 0xffff};

  private Ipv6Text() {}

  /**
   * Returns the short form of RFC 5952, or dotted decimal for an IPv4-mapped address. Any text that
   * is not an IPv6 address is returned unchanged.
   *
   * @param host the host in lower case
   */
  static String shortest(String host) {
    if (host.indexOf(':') < 0) {
      return host;
    }
    int scope = host.indexOf('%');
    String address = scope < 0 ? host : host.substring(0, scope);
    int[] groups = new int[GROUPS];
    return read(address, groups) ? text(groups) + host.substring(address.length()) : host;
  }

  private static boolean read(String address, int[] groups) {
    int gap = address.indexOf("::");
    if (gap < 0) {
      return read(address, groups, 0) == GROUPS;
    }
    int[] tail = new int[GROUPS];
    int before = gap == 0 ? 0 : read(address.substring(0, gap), groups, 0);
    String rest = address.substring(gap + 2);
    int after = rest.isEmpty() ? 0 : read(rest, tail, 0);
    if (before < 0 || after < 0 || before + after >= GROUPS) {
      return false;
    }
    System.arraycopy(tail, 0, groups, GROUPS - after, after);
    return true;
  }

  /** Returns how many groups are filled, -1 if one cannot be read or there are too many. */
  private static int read(String text, int[] groups, int from) {
    int colon = text.indexOf(':');
    boolean last = colon < 0;
    if (last && text.indexOf('.') >= 0) {
      return readIpv4(text, groups, from);
    }
    int value = number(last ? text : text.substring(0, colon), HEX, 0xffff);
    if (value < 0 || from >= GROUPS) {
      return -1;
    }
    groups[from] = value;
    return last ? from + 1 : read(text.substring(colon + 1), groups, from + 1);
  }

  private static int readIpv4(String text, int[] groups, int from) {
    String[] parts = text.split("\\.", -1);
    if (parts.length != IPV4_BYTES || from + 2 > GROUPS) {
      return -1;
    }
    for (int i = 0; i < IPV4_BYTES; i++) {
      int value = number(parts[i], 10, 255);
      if (value < 0) {
        return -1;
      }
      groups[from + i / 2] = groups[from + i / 2] << 8 | value;
    }
    return from + 2;
  }

  /** Parses a number, and returns -1 if it is invalid or above {@code max}. */
  private static int number(String digits, int radix, int max) {
    boolean readable =
        !digits.isEmpty()
            && digits.length() <= 4
            && digits.chars().allMatch(c -> c < 128 && Character.digit(c, radix) >= 0);
    int value = readable ? Integer.parseInt(digits, radix) : -1;
    return value > max ? -1 : value;
  }

  private static String text(int[] groups) {
    boolean ipv4 = true;
    for (int i = 0; i < IPV4_PREFIX.length; i++) {
      ipv4 &= groups[i] == IPV4_PREFIX[i];
    }
    if (ipv4) {
      return (groups[6] >> 8)
          + "."
          + (groups[6] & 255)
          + "."
          + (groups[7] >> 8)
          + "."
          + (groups[7] & 255);
    }
    int start = 0;
    int length = 1; // A single zero group is not abbreviated.
    for (int i = 0; i < GROUPS; i++) {
      int zeros = zerosFrom(groups, i);
      if (zeros > length) {
        start = i;
        length = zeros;
      }
    }
    return length == 1
        ? join(groups, 0, GROUPS)
        : join(groups, 0, start) + "::" + join(groups, start + length, GROUPS);
  }

  private static int zerosFrom(int[] groups, int from) {
    int end = from;
    while (end < GROUPS && groups[end] == 0) {
      end++;
    }
    return end - from;
  }

  private static String join(int[] groups, int from, int to) {
    StringJoiner text = new StringJoiner(":");
    for (int i = from; i < to; i++) {
      text.add(Integer.toHexString(groups[i]));
    }
    return text.toString();
  }
}
