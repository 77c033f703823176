package io.github.jedisfailover.internal.client.execution.failure;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Extracts the text of a failure's root cause, which Jedis wraps several times. */
@NullMarked
public final class Causes {
  private Causes() {}

  /** Leaves out the arguments that Redis quotes for an unknown command: one may be a password. */
  static String root(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    if (root.getSuppressed().length > 0) { // Jedis reports a failed connect in this way.
      root = root.getSuppressed()[0];
    }
    String message = root.getMessage() == null ? root.toString() : root.getMessage();
    return message.split(", with args beginning with", 2)[0];
  }

  /** The root cause in parentheses, after a space; empty for {@code null}. */
  public static String inParentheses(@Nullable Throwable failure) {
    return failure == null ? "" : " (" + root(failure) + ")";
  }
}
