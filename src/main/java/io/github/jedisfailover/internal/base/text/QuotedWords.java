package io.github.jedisfailover.internal.base.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Splits a line into words as {@code sdssplitargs} in Redis' sds.c, and quotes a word as {@code
 * sdscatrepr}. Inline requests and configuration lines have this syntax.
 */
@NullMarked
public final class QuotedWords {
  private static final String ESCAPE_LETTERS = "nrtba";
  private static final String CONTROL_CHARACTERS = "\n\r\t\b\u0007";

  private QuotedWords() {}

  /**
   * The words of a line; empty if its quotes are not balanced.
   *
   * <p>Inside double quotes a backslash starts {@code \n \r \t \b \a} or {@code \xHH}; before
   * anything else it is dropped. Inside single quotes only {@code \'} is special. A closing quote
   * must be followed by a blank or the end; an opening one may follow other characters.
   */
  public static Optional<List<String>> split(String line) {
    Scanner scanner = new Scanner(line);
    List<String> words = new ArrayList<>();
    while (scanner.skipBlanks()) {
      StringBuilder word = new StringBuilder();
      if (!scanner.word(word)) {
        return Optional.empty();
      }
      words.add(word.toString());
    }
    return Optional.of(words);
  }

  /** The word in double quotes, with escapes for all unprintable characters. */
  public static String quoted(String word) {
    StringBuilder text = new StringBuilder(word.length() + 2).append('"');
    for (char c : word.toCharArray()) {
      int escape = CONTROL_CHARACTERS.indexOf(c);
      if (c == '"' || c == '\\') {
        text.append('\\').append(c);
      } else if (escape >= 0) {
        text.append('\\').append(ESCAPE_LETTERS.charAt(escape));
      } else if (c < ' ' || c > '~') {
        text.append(String.format(Locale.ROOT, "\\x%02x", c & 0xff));
      } else {
        text.append(c);
      }
    }
    return text.append('"').toString();
  }

  /** Whether the character ends an unquoted word. */
  public static boolean endsWord(char c) {
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
  }

  /**
   * As C's {@code isspace}. Vertical tabs and form feeds are skipped between words, but end none.
   */
  public static boolean isBlank(char c) {
    return c == ' ' || c >= '\t' && c <= '\r';
  }

  private static final class Scanner {
    private final String line;
    private int at;

    Scanner(String line) {
      // Redis parses a C string, which ends at the first NUL.
      int nul = line.indexOf('\0');
      this.line = nul < 0 ? line : line.substring(0, nul);
    }

    boolean skipBlanks() {
      while (at < line.length() && isBlank(line.charAt(at))) {
        at++;
      }
      return at < line.length();
    }

    /** Reads one word. Returns false if a quote is left open or is closed inside the word. */
    boolean word(StringBuilder word) {
      while (at < line.length() && !endsWord(line.charAt(at))) {
        char c = line.charAt(at++);
        if (c == '"' || c == '\'') {
          return quoted(c, word) && closed();
        }
        word.append(c);
      }
      return true;
    }

    private boolean closed() {
      return at == line.length() || isBlank(line.charAt(at));
    }

    private boolean quoted(char quote, StringBuilder word) {
      while (at < line.length()) {
        char c = line.charAt(at++);
        if (c == quote) {
          return true;
        }
        if (c != '\\' || at == line.length()) {
          word.append(c);
        } else if (quote == '"') {
          escaped(word);
        } else if (line.charAt(at) == '\'') {
          word.append('\'');
          at++;
        } else {
          word.append(c);
        }
      }
      return false;
    }

    private void escaped(StringBuilder word) {
      char c = line.charAt(at);
      if (c == 'x' && at + 2 < line.length() && hex(at + 1) >= 0 && hex(at + 2) >= 0) {
        word.append((char) (hex(at + 1) * 16 + hex(at + 2)));
        at += 3;
        return;
      }
      int known = ESCAPE_LETTERS.indexOf(c);
      word.append(known < 0 ? c : CONTROL_CHARACTERS.charAt(known));
      at++;
    }

    private int hex(int index) {
      char c = line.charAt(index);
      return c < 128 ? Character.digit(c, 16) : -1;
    }
  }
}
