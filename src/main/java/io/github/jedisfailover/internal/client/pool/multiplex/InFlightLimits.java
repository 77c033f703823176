package io.github.jedisfailover.internal.client.pool.multiplex;

import org.jspecify.annotations.NullMarked;

/**
 * How many calls may be in flight on one shared connection.
 *
 * @param writes the limit for writes, whose outcomes are unknown if the server crashes; 0 if the
 *     connection carries only reads
 * @param costly the limit for scripts and collection reads. Redis runs all commands that it has
 *     read before it replies, so their times add up within one socket timeout, and their replies in
 *     its memory.
 */
@NullMarked
public record InFlightLimits(int writes, int costly) {}
