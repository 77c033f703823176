package io.github.jedisfailover.internal.client.cache;

import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How long one read may wait for the cache's connections. Times are of the monotonic clock.
 *
 * @param silenceNanos how long the master may take beyond its usual round trip
 * @param start when the call began
 * @param deadline when the call must end
 * @param slow whether the read itself may keep the master busy
 * @param expensive whether that is likely
 * @param whileLoading runs the wait for the read's own reply
 */
@NullMarked
public record FetchTimeouts(
    long silenceNanos,
    long start,
    long deadline,
    boolean slow,
    boolean expensive,
    Function<Supplier<@Nullable CachedReply>, @Nullable CachedReply> whileLoading) {

  /**
   * Returns when to give up. Half of the call's time is left for a node. If the other half is tight
   * too, the read goes to a node at once.
   */
  long end(long roundTripNanos) {
    long half = (deadline - start) / 2;
    return 2 * roundTripNanos > half ? start : start + half;
  }
}
