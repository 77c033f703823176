package io.github.jedisfailover.internal.base.runtime;

import org.jspecify.annotations.NullMarked;

/**
 * Clears the interrupt flag while a socket is used, and restores it afterwards. With the flag set,
 * the JDK would close the socket of a virtual thread, or of any thread that uses a channel. Other
 * threads are unaffected. A later wait for something else still sees the flag.
 */
@NullMarked
public final class InterruptFlag {
  private InterruptFlag() {}

  /** Clears the flag, and returns its earlier value for {@link #restore}. */
  public static boolean putAside() {
    return Thread.interrupted();
  }

  public static void restore(boolean wasSet) {
    if (wasSet) {
      Thread.currentThread().interrupt();
    }
  }
}
