package io.github.jedisfailover.released;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Converts the lines of a recording to RESP bytes. */
final class Wire {
  private static final String NEXT = ", ";

  private final String text;
  private int at;

  private Wire(String text) {
    this.text = text;
  }

  static byte[] request(String words) {
    String[] all = words.split(" ");
    StringBuilder bytes = new StringBuilder("*" + all.length + "\r\n");
    for (String word : all) {
      bytes.append(bulk(word));
    }
    return bytes.toString().getBytes(ISO_8859_1);
  }

  static byte[] reply(String line) {
    return new Wire(line).next(line.length()).getBytes(ISO_8859_1);
  }

  private static String bulk(String word) {
    return "$" + word.length() + "\r\n" + word + "\r\n";
  }

  /**
   * @param end the index at which the value ends, unless it is an array
   */
  private String next(int end) {
    char type = text.charAt(at);
    if (type != '*') {
      String value = text.substring(at + 1, end).replace("\\r", "\r").replace("\\n", "\n");
      at = end;
      return type == '$' ? bulk(value) : type + value + "\r\n";
    }
    int open = text.indexOf('[', at);
    StringBuilder bytes = new StringBuilder(text.substring(at, open)).append("\r\n");
    at = open + 1;
    while (text.charAt(at) != ']') {
      int comma = text.indexOf(NEXT, at);
      int close = text.indexOf(']', at);
      bytes.append(next(comma < 0 ? close : Math.min(comma, close)));
      if (text.startsWith(NEXT, at)) {
        at += NEXT.length();
      }
    }
    at++;
    return bytes.toString();
  }
}
