package io.github.jedisfailover.internal.monitor.election.sim;

import java.util.HashMap;
import java.util.Map;

/** A machine in the network, with one process that can be stopped. */
class Host {
  /** The process does nothing until this time. */
  long stoppedUntil;

  /**
   * Whether the accept queue is full while the process is stopped, so that the kernel ignores SYN.
   */
  boolean fillsQueue;

  /** Whether packets to this address vanish, because no machine has it. */
  boolean silent;

  private final Map<Host, Long> cutUntil = new HashMap<>();
  private long isolatedUntil;

  /** Holds back the packets to the other host. The opposite direction is not affected. */
  void cut(Host to, long until) {
    cutUntil.merge(to, until, Math::max);
  }

  void isolate(long until) {
    isolatedUntil = Math.max(isolatedUntil, until);
  }

  /** The time from which this host's packets reach the other host. */
  long reachesAt(Host to) {
    if (to.silent) {
      return Long.MAX_VALUE;
    }
    long isolated = Math.max(isolatedUntil, to.isolatedUntil);
    return cutUntil.isEmpty() ? isolated : Math.max(isolated, cutUntil.getOrDefault(to, 0L));
  }

  boolean talksWith(Host other, long now) {
    return reachesAt(other) <= now && other.reachesAt(this) <= now;
  }

  /** Ends the pause and the partitions. */
  void mend() {
    cutUntil.clear();
    isolatedUntil = 0;
    stoppedUntil = 0;
  }
}
