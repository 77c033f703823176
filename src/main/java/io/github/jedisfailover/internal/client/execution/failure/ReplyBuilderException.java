package io.github.jedisfailover.internal.client.execution.failure;

import org.jspecify.annotations.NullMarked;

/**
 * The reply has come, and the code that reads it has failed, which may be the caller's and do
 * anything. Whatever it throws is no failure of the node, and nothing is repeated for it.
 */
@NullMarked
public final class ReplyBuilderException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ReplyBuilderException(RuntimeException thrown) {
    super(null, thrown, false, false);
  }

  /** What the caller is to see. */
  public RuntimeException thrown() {
    return (RuntimeException) getCause();
  }
}
