package io.github.jedisfailover.internal.client.pool.socket;

import org.jspecify.annotations.NullMarked;

/** Combines timeouts in milliseconds, where 0 means that there is none. */
@NullMarked
public final class Timeouts {
  private Timeouts() {}

  public static int shorter(int one, int other) {
    return one == 0 || other != 0 && other < one ? other : one;
  }
}
