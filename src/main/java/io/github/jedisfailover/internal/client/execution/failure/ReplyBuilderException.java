package io.github.jedisfailover.internal.client.execution.failure;

import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Wraps an exception from the builder that converts a reply, which may be the application's code.
 * It is not a failure of the node, and never causes a retry.
 */
@NullMarked
public final class ReplyBuilderException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ReplyBuilderException(RuntimeException thrown) {
    super(null, thrown, false, false);
  }

  /** Returns the builder's exception, which the caller receives. */
  public RuntimeException thrown() {
    return (RuntimeException) Objects.requireNonNull(getCause());
  }
}
