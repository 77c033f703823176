package io.github.jedisfailover.internal.client.pool.multiplex;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/** Who takes the calls of a queue to the server, and brings their replies. */
@NullMarked
sealed interface Transport permits Multiplexer, SerialBatchRunner {
  /** By a caller, whose call is in the queue. */
  void offered(SharedCall call);

  /** By the connection's own thread, each time it is woken. */
  void work();

  /** By a caller that would wait: it may do the work of all, until its own call has ended. */
  default void help(SharedCall call) {}

  /** Whether this caller is counted on to {@link #help}, and so must not sleep. */
  default boolean needs(SharedCall call) {
    return false;
  }

  /**
   * Until the call has ended, or its caller is needed, or less.
   *
   * @param nanos at most; 0 for no limit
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

  /** By a caller that goes with its reply. */
  default void answered(SharedCall call) {}

  /** By a caller that goes without a reply. */
  default void left() {}

  /** For how long the server has been waited for without a byte; 0 if that is not known. */
  default long silentNanos(long now) {
    return 0;
  }

  /**
   * Whether the server cannot have run this call unless it has read the last byte that was sent.
   */
  default boolean dependsOnLastByte(SharedCall call) {
    return false;
  }

  /** When the last reply came. */
  long heardAt();
}
