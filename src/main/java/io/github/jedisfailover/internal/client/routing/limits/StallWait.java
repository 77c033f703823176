package io.github.jedisfailover.internal.client.routing.limits;

import org.jspecify.annotations.NullMarked;

/** Classifies a sent command for the decision whether it waits through a stall. */
@NullMarked
public enum StallWait {
  /** The command is a read, or {@code retryWrites} does not apply to it. */
  NONE,
  /** The write may run twice, so it keeps the time for another attempt. */
  REPEATABLE,
  /** Only its reply can show that the write was applied. */
  REPLY,
  /** The write has a marker, so without a reply it would wait for a master that lacks it. */
  VERDICT
}
