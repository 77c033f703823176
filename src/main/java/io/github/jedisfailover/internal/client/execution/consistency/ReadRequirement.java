package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.client.lag.Need;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/** The writes that a read must observe. Thread-safe. */
@NullMarked
public interface ReadRequirement {
  /**
   * Returns what a replica must have to serve this read.
   *
   * @param bounds the lag limits that apply in addition
   */
  Need need(Need bounds, CommandArguments read);

  /**
   * Returns whether a write may still be in progress, so that only the master may serve the read.
   */
  boolean isOpen();

  /** Returns whether a read fails instead of using a node that may lack those writes. */
  boolean isStrict();
}
