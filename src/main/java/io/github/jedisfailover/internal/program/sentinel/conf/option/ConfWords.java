package io.github.jedisfailover.internal.program.sentinel.conf.option;

import io.github.jedisfailover.internal.base.text.QuotedWords;

/** Trims, compares and writes the words of a configuration line. {@link QuotedWords} splits it. */
public final class ConfWords {
  private ConfWords() {}

  /** The word bare, or quoted where it would not be read back as it is. */
  public static String quotedIfNeeded(String word) {
    boolean bare =
        !word.isEmpty() && word.chars().noneMatch(c -> c <= ' ' || c == '"' || c == '\'');
    return bare ? word : QuotedWords.quoted(word);
  }

  /** Without the blanks that Redis strips from both ends of a line; not those of a word. */
  public static String trimmed(String line) {
    int from = 0;
    int to = line.length();
    while (from < to && QuotedWords.endsWord(line.charAt(from))) {
      from++;
    }
    while (to > from && QuotedWords.endsWord(line.charAt(to - 1))) {
      to--;
    }
    return line.substring(from, to);
  }

  /** Lower case of ASCII letters only: names are bytes of no known encoding. */
  public static String lower(String word) {
    char[] text = word.toCharArray();
    for (int i = 0; i < text.length; i++) {
      text[i] += text[i] >= 'A' && text[i] <= 'Z' ? 32 : 0;
    }
    return new String(text);
  }

  public static boolean same(String a, String b) {
    return lower(a).equals(lower(b));
  }
}
