package io.github.jedisfailover.internal.client.execution.offsets;

import io.github.jedisfailover.internal.client.lag.Position;
import org.jspecify.annotations.NullMarked;

/**
 * Identifies the writes that replicas must have.
 *
 * <p>A write that changes nothing, such as {@code DEL} of a missing key, may not advance the
 * offset. Only a reply from after it was sent shows that its master was not cut off and replaced.
 *
 * @param position the master's position after the writes
 * @param sentAt a time before they were sent
 */
@NullMarked
public record SentWrites(Position position, long sentAt) {}
