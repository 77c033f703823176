package io.github.jedisfailover.model;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts replies to short texts that are equal if the replies are equal. */
final class Replies {
  static final String NIL = "nil";

  private Replies() {}

  static String text(Object reply) {
    if (reply == null) {
      return NIL;
    }
    if (reply instanceof byte[] bytes) {
      return text(new String(bytes, StandardCharsets.UTF_8));
    }
    if (reply instanceof Double number && number == Math.rint(number)) {
      return Long.toString(number.longValue());
    }
    if (reply instanceof Map<?, ?> map) {
      return new TreeMap<>(map).toString();
    }
    if (reply instanceof List<?> list) {
      return list.stream().map(Replies::text).toList().toString();
    }
    return withoutPadding(reply.toString());
  }

  /** Replaces the padding by the length of the value. A damaged padding is marked. */
  private static String withoutPadding(String value) {
    int start = value.indexOf(Command.PADDING);
    if (start < 0) {
      return value;
    }
    int end = start;
    while (end < value.length() && value.charAt(end) == Command.PADDING) {
      end++;
    }
    String text = value.substring(0, start + 1) + value.length();
    return end == value.length() ? text : text + " damaged at " + end;
  }
}
