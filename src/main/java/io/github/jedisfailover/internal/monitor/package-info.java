/**
 * One monitor, put together: the thread that owns the state machine, and what carries out its
 * actions.
 *
 * <p><b>Why</b> one thread that owns the state machine: it needs no lock and sees one input after
 * the other. Nothing here decides: what to do is its word, how and when it was done comes back as
 * inputs.
 */
package io.github.jedisfailover.internal.monitor;
