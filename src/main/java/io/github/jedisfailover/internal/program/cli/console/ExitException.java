package io.github.jedisfailover.internal.program.cli.console;

/** The command cannot go on, for a reason that people understand without a stack trace. */
public final class ExitException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int status;

  public ExitException(int status, String message) {
    super(message);
    this.status = status;
  }

  public int status() {
    return status;
  }
}
