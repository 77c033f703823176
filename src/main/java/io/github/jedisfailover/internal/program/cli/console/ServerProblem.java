package io.github.jedisfailover.internal.program.cli.console;

/** Describes, for a table cell, why a node or a monitor has not reported its state. */
public final class ServerProblem {
  private ServerProblem() {}

  public static String text(boolean errorReply, String problem) {
    return (errorReply ? "error: " : "unreachable: ") + problem;
  }
}
