package io.github.jedisfailover.internal.client.execution.failure;

import org.jspecify.annotations.NullMarked;

/**
 * A shared connection has handed the call back undone. That is no attempt, and says nothing of the
 * node.
 */
@NullMarked
public final class NotMultiplexedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public NotMultiplexedException() {
    super("The shared connection returned the call unsent", null, false, false);
  }
}
