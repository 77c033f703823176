package io.github.jedisfailover.internal.execution;

/**
 * A shared connection has handed the call back undone. That is no attempt, and says nothing of the
 * node.
 */
final class DivertedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DivertedException() {
    super("The shared connection returned the call unsent", null, false, false);
  }
}
