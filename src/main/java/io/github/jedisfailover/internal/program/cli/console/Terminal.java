package io.github.jedisfailover.internal.program.cli.console;

import java.io.Console;
import java.io.PrintWriter;
import java.util.Map;
import picocli.CommandLine.Help.Ansi;

/**
 * Where a command prints.
 *
 * @param interactive whether people look at it as it is printed
 * @param colour whether it may be coloured
 */
public record Terminal(PrintWriter out, PrintWriter err, boolean interactive, boolean colour) {
  public static final int WIDTH = 80;
  private static final String ESCAPE = "\u001b[";

  public static Terminal ofThisProcess() {
    boolean interactive = isTerminal(System.console());
    return new Terminal(
        new PrintWriter(System.out, true),
        new PrintWriter(System.err, true),
        interactive,
        interactive && mayColour(System.getenv()));
  }

  /** As no-color.org has it: present and not empty. */
  public static boolean mayColour(Map<String, String> environment) {
    return environment.getOrDefault("NO_COLOR", "").isEmpty()
        && !environment.getOrDefault("TERM", "").equals("dumb");
  }

  /**
   * Since Java 22 there is a console also where there is no terminal; older ones cannot be asked.
   */
  private static boolean isTerminal(Console console) {
    if (console == null) {
      return false;
    }
    try {
      return (boolean) Console.class.getMethod("isTerminal").invoke(console);
    } catch (ReflectiveOperationException e) {
      return true;
    }
  }

  public Ansi ansi() {
    return colour ? Ansi.ON : Ansi.OFF;
  }

  public String bad(String text) {
    return painted("1;31", text);
  }

  public String doubtful(String text) {
    return painted("33", text);
  }

  public String good(String text) {
    return painted("32", text);
  }

  public String strong(String text) {
    return painted("1", text);
  }

  private String painted(String colours, String text) {
    return colour ? ESCAPE + colours + "m" + text + ESCAPE + "0m" : text;
  }

  /** Below all else; nothing if it is empty. */
  public void remark(String text) {
    if (!text.isEmpty()) {
      out.println();
      out.println(Wrapped.text(text, "", ""));
    }
  }

  /** Before a picture that takes the place of the last one. */
  public void clear() {
    if (interactive) {
      out.print(ESCAPE + "H" + ESCAPE + "2J");
    }
  }
}
