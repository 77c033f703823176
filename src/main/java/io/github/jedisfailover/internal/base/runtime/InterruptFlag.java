package io.github.jedisfailover.internal.base.runtime;

import org.jspecify.annotations.NullMarked;

/**
 * Puts the interrupt flag aside while a socket is used. A virtual thread whose flag is set, and any
 * thread that uses a channel, would find its socket closed; others just go on. Whoever waits for
 * something else still finds the flag.
 */
@NullMarked
public final class InterruptFlag {
  private InterruptFlag() {}

  /**
   * @return for {@link #restore}
   */
  public static boolean putAside() {
    return Thread.interrupted();
  }

  public static void restore(boolean wasSet) {
    if (wasSet) {
      Thread.currentThread().interrupt();
    }
  }
}
