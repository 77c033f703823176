package io.github.jedisfailover.config;

import org.jspecify.annotations.NullMarked;

/**
 * Which commands of many callers are multiplexed over a few connections per node, in addition to
 * the node's pool.
 */
@NullMarked
public enum SharedConnections {
  /** Each call borrows a connection from the pool. */
  OFF,
  /** Commands that take constant time, such as {@code GET} and {@code SET}, are multiplexed. */
  ON,
  /**
   * Multiplexing starts when callers have to wait for the pool. It stops when calls have not
   * overlapped for a second.
   */
  AUTO,
  /**
   * Works like {@link #ON}, and also multiplexes {@code EVAL}, {@code EVALSHA}, {@code FCALL}, and
   * reads of one hash, set or range.
   */
  ALL
}
