package io.github.jedisfailover.internal.client.pool.multiplex;

import org.jspecify.annotations.NullMarked;

/**
 * How many calls may be in flight on one shared connection.
 *
 * @param writes the limit for writes, whose outcomes are unknown if the server crashes; 0 if the
 *     connection carries only reads
 * @param costly the base of the {@link CostlyLimit} for scripts and collection reads
 * @param roundTripNanos the fastest round trip to the node so far; 0 if none was measured
 */
@NullMarked
public record InFlightLimits(int writes, int costly, long roundTripNanos) {}
