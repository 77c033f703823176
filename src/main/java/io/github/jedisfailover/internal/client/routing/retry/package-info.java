/**
 * The decisions of a call that its first attempt has not completed: which node it tries next, and
 * when it gives up. They use no I/O, clock, thread or lock. {@code CandidateRounds} supplies their
 * inputs and executes their results.
 */
package io.github.jedisfailover.internal.client.routing.retry;
