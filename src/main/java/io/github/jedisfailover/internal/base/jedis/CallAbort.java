package io.github.jedisfailover.internal.base.jedis;

import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets another thread close the socket on which a call waits. The lock ensures that it never closes
 * a socket that has passed to the next borrower. Thread-safe.
 */
@NullMarked
public final class CallAbort {
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable Runnable closeSocket;
  private volatile boolean requested;

  /**
   * Sets the action that closes the call's socket, and runs it if the abort was already requested.
   *
   * @param action null before the connection is returned
   */
  public void attach(@Nullable Runnable action) {
    lock.lock();
    try {
      closeSocket = action;
      if (requested && action != null) {
        action.run();
      }
    } finally {
      lock.unlock();
    }
  }

  public boolean isRequested() {
    return requested;
  }

  void request() {
    lock.lock();
    try {
      requested = true;
      attach(closeSocket);
    } finally {
      lock.unlock();
    }
  }

  /** Lets later calls run, and returns whether an abort was requested. */
  boolean clear() {
    boolean was = requested;
    if (was) {
      requested = false;
    }
    return was;
  }
}
