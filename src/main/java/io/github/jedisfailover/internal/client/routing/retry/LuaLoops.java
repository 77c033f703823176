package io.github.jedisfailover.internal.client.routing.retry;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Decides from its text whether a Lua script may run a statement more than once. It reads the text
 * once, and skips comments and strings as Lua 5.1 does. Pure.
 */
@NullMarked
public final class LuaLoops {
  /** A function can call itself, and {@code load} and {@code loadstring} turn a string into one. */
  private static final Set<String> WORDS =
      Set.of("for", "while", "repeat", "goto", "function", "load", "loadstring");

  private LuaLoops() {}

  public static boolean arePossibleIn(String text) {
    int at = text.startsWith("#!") ? endOfLine(text, 0) : 0;
    while (at < text.length()) {
      int end = endOfToken(text, at);
      if (isInWord(text.charAt(at)) && WORDS.contains(text.substring(at, end))) {
        return true;
      }
      at = end;
    }
    return false;
  }

  private static int endOfToken(String text, int start) {
    char first = text.charAt(start);
    if (first == '"' || first == '\'') {
      return endOfString(text, start);
    }
    if (text.startsWith("--", start)) {
      int end = endOfLongBracket(text, start + 2);
      return end > 0 ? end : endOfLine(text, start);
    }
    int end = start;
    while (end < text.length() && isInWord(text.charAt(end))) {
      end++;
    }
    return Math.max(Math.max(end, start + 1), endOfLongBracket(text, start));
  }

  private static int endOfString(String text, int start) {
    int at = start + 1;
    while (at < text.length() && text.charAt(at) != text.charAt(start)) {
      at += text.charAt(at) == '\\' ? 2 : 1;
    }
    return at + 1;
  }

  /** Returns the end of {@code [[...]]} or {@code [==[...]==]}, or 0 if neither starts here. */
  private static int endOfLongBracket(String text, int start) {
    if (!text.startsWith("[", start)) {
      return 0;
    }
    int second = start + 1;
    while (text.startsWith("=", second)) {
      second++;
    }
    if (!text.startsWith("[", second)) {
      return 0;
    }
    String closing = "]" + text.substring(start + 1, second) + "]";
    int end = text.indexOf(closing, second);
    return end < 0 ? text.length() : end + closing.length();
  }

  private static int endOfLine(String text, int start) {
    int at = start;
    while (at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r') {
      at++;
    }
    return at;
  }

  private static boolean isInWord(char character) {
    return character == '_' || Character.isLetterOrDigit(character);
  }
}
