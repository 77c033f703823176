package io.github.jedisfailover.config;

import org.jspecify.annotations.NullMarked;

/**
 * The consistency of reads under a policy that allows both the master and replicas. Reads with
 * {@link ReadFrom#REPLICA} are eventually consistent outside a session.
 */
@NullMarked
public enum Consistency {
  /**
   * A read sees every {@link Durability#REPLICATED} write that returned before the read began, in
   * any JVM. While the master responds, a thread's reads do not go back in time. It includes {@link
   * #FOLLOWING}. Each read at a replica also queries the offsets of the other replicas. It cannot
   * be combined with {@link Durability#ASYNC}.
   */
  STRONG,
  /**
   * Read-your-writes consistency within one JVM. A read sees at least the master's state at the
   * latest of three moments: this thread's last command on the master, this JVM's last write to the
   * key, and the last lock, job or message received from Redis. If another program notifies yours
   * outside Redis, for example over HTTP, pass a session token with the notification.
   */
  FOLLOWING,
  /**
   * Adds monotonic reads to {@link #FOLLOWING}: a thread never reads an older state than it has
   * already seen. Each thread stays with one replica, so many short-lived threads read mostly from
   * the master.
   */
  MONOTONIC,
  /** A read may return any earlier state of the master, unless the read policy limits the lag. */
  EVENTUAL
}
