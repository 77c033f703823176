package io.github.jedisfailover.internal.monitor.election.message;

import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * What a participant writes about itself into the history of the master. No decision uses it.
 *
 * @param name identifies the client for an operator
 * @param wallSeconds supplies the time since 1970
 */
@NullMarked
public record Author(String name, LongSupplier wallSeconds) {
  /** For a participant that controls no real nodes. */
  public static final Author NONE = new Author("", () -> 0);
}
