package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.client.lag.Need;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/** What has happened that a read must see. Thread-safe. */
@NullMarked
public interface ReadRequirement {
  /**
   * @param bounds what is asked of a replica besides
   */
  Need need(Need bounds, CommandArguments read);

  /** Whether only the master will do for now. */
  boolean isOpen();

  /** Whether a read fails rather than go where its past may be missing. */
  boolean isStrict();
}
