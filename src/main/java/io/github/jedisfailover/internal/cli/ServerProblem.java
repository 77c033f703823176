package io.github.jedisfailover.internal.cli;

/** Describes, for a table cell, why a node or a monitor has not reported its state. */
final class ServerProblem {
  private ServerProblem() {}

  static String text(boolean errorReply, String problem) {
    return (errorReply ? "error: " : "unreachable: ") + problem;
  }
}
