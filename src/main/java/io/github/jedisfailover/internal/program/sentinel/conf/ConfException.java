package io.github.jedisfailover.internal.program.sentinel.conf;

/**
 * A config file that {@code redis-sentinel} would refuse, with its words. Unlike that program, it
 * shows only the directive of the line, because the rest may be a password.
 */
public final class ConfException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int number;
  private final String directive;
  private final String reason;

  ConfException(int number, String directive, String reason) {
    super(number == 0 ? reason : "line " + number + ": " + reason);
    this.number = number;
    this.directive = directive;
    this.reason = reason;
  }

  /** The line's number from 1; 0 if the fault is in no single line. */
  public int number() {
    return number;
  }

  /** What is wrong, in the real one's words. */
  public String reason() {
    return reason;
  }

  /**
   * The whole block that goes to the standard error stream.
   *
   * @param version the version to name, for example {@code 7.0.15}
   */
  public String render(String version) {
    String where = number == 0 ? "" : "Reading the configuration file, at line " + number + "\n";
    String quote = directive.isEmpty() ? "" : ">>> '" + directive + " ...'\n";
    return "\n*** FATAL CONFIG FILE ERROR (Redis "
        + version
        + ") ***\n"
        + where
        + quote
        + reason
        + "\n";
  }
}
