package io.github.jedisfailover.internal.client.execution.consistency;

import org.jspecify.annotations.NullMarked;

/**
 * The times of the latest {@link MasterEvents} that a read must observe. Each is {@link
 * LastWriteTimes#NEVER} if there is no such event. Pure.
 *
 * @param replicated of those that replicas have acknowledged
 * @param alone of the writes that only the master may have
 * @param observed of the other events that only the master may have
 */
@NullMarked
record Dependencies(long replicated, long alone, long observed) {
  static final Dependencies NONE =
      new Dependencies(LastWriteTimes.NEVER, LastWriteTimes.NEVER, LastWriteTimes.NEVER);

  /** Returns the time up to which a node must have all writes. */
  long latest() {
    return LastWriteTimes.later(replicated, LastWriteTimes.later(alone, observed));
  }
}
