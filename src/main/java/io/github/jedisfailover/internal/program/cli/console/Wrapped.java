package io.github.jedisfailover.internal.program.cli.console;

import io.github.jedisfailover.internal.base.text.SettleAdvice;
import java.util.regex.Matcher;

/** Prose in lines that fit. */
public final class Wrapped {
  private Wrapped() {}

  /**
   * @param first before the first line
   * @param indent before the others
   */
  public static String text(String prose, String first, String indent) {
    Matcher command = SettleAdvice.QUOTED.matcher(prose);
    if (!command.find()) {
      return words(prose, first, indent);
    }
    // A command gets one line of its own, however long, so that it can be copied.
    String rest = prose.substring(command.end()).strip();
    return words(prose.substring(0, command.start()), first, indent)
        + "\n"
        + indent
        + "  "
        + command.group(1)
        + (rest.isEmpty() ? "" : "\n" + text(rest, indent, indent));
  }

  private static String words(String prose, String first, String indent) {
    StringBuilder all = new StringBuilder();
    StringBuilder line = new StringBuilder(first);
    int start = first.length();
    for (String word : prose.split(" +")) {
      if (line.length() > start && line.length() + 1 + word.length() > Terminal.WIDTH) {
        all.append(line).append('\n');
        line = new StringBuilder(indent);
        start = indent.length();
      }
      line.append(line.length() > start ? " " : "").append(word);
    }
    return all.append(line).toString();
  }
}
