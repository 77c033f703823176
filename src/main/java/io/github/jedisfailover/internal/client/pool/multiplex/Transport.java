package io.github.jedisfailover.internal.client.pool.multiplex;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/** Sends the calls of a queue to the server, and reads their replies. */
@NullMarked
sealed interface Transport permits Multiplexer, SerialBatchRunner {
  /** Called by a caller after it has queued its call. */
  void offered(SharedCall call);

  /** Called by the connection's own thread each time it wakes. */
  void work();

  /** Lets a waiting caller do the I/O for all, until its own call has ended. */
  default void help(SharedCall call) {}

  /** Returns whether this caller must {@link #help}, and therefore must not sleep. */
  default boolean needs(SharedCall call) {
    return false;
  }

  /**
   * Parks the caller until its call has ended or its help is needed. It may return earlier.
   *
   * @param nanos the longest wait; 0 for no limit
   */
  default void sleep(SharedCall call, long nanos) {
    call.parked = true;
    if (call.isOpen() && !needs(call)) {
      if (nanos == 0) {
        LockSupport.park(this);
      } else {
        LockSupport.parkNanos(this, nanos);
      }
    }
    call.parked = false;
  }

  /** Called by a caller that returns with its reply. */
  default void answered(SharedCall call) {}

  /** Called by a caller that stops waiting for its reply. */
  default void left() {}

  /** Returns how long the reader has waited without receiving a byte; 0 if that is not known. */
  default long silentNanos(long now) {
    return 0;
  }

  /**
   * Whether the server cannot have run this call unless it has read the last byte that was sent.
   */
  default boolean dependsOnLastByte(SharedCall call) {
    return false;
  }

  /** Returns whether this read was cut only because another caller had a shorter timeout. */
  default boolean wasCutEarly(SharedCall call) {
    return false;
  }

  /**
   * Returns whether the reader is a caller whose call has timed out. Only the reader may call it.
   */
  default boolean hasReaderTimedOut() {
    return false;
  }

  /** Returns when the last reply arrived. */
  long heardAt();

  /** Stops using the socket after the last reply, and restores its settings. */
  default void releaseSocket() {}
}
