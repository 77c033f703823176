package io.github.jedisfailover.internal.program.cli.console;

import org.jspecify.annotations.NullMarked;

/** Describes, for a table cell, why a node or a monitor has not reported its state. */
@NullMarked
public final class ServerProblem {
  private ServerProblem() {}

  public static String text(boolean errorReply, String problem) {
    return (errorReply ? "error: " : "unreachable: ") + problem;
  }
}
