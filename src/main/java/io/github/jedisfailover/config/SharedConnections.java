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
  /** Another name for {@link #ALL}. */
  ON,
  /** Another name for {@link #ALL}. */
  AUTO,
  /**
   * Multiplexes commands that take constant time, such as {@code GET} and {@code SET}. It also
   * multiplexes {@code EVAL}, {@code EVALSHA}, {@code FCALL}, and reads of one hash, set or range.
   */
  ALL
}
