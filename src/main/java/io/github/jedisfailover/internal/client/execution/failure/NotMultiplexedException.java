package io.github.jedisfailover.internal.client.execution.failure;

import org.jspecify.annotations.NullMarked;

/**
 * Reports that a shared connection has returned a call without running it, or that a call has left
 * the pool's queue for a shared connection. This does not count as an attempt, and says nothing
 * about the node.
 */
@NullMarked
public final class NotMultiplexedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public NotMultiplexedException() {
    super("The shared connection returned the call unsent", null, false, false);
  }
}
