/**
 * One monitor, put together: the thread that owns the state machine, and what carries out its
 * actions.
 *
 * <p>Imports {@code failover}, {@code monitor.link}, {@code listener}, {@code store}, {@code
 * connection}, {@code wire}, {@code text}, {@code runtime}, {@code meters}, {@code config}, {@code
 * event}, {@code metrics} and {@code topology}.
 *
 * <p><b>Why</b> one thread that owns the state machine: it needs no lock and sees one input after
 * the other. Nothing here decides: what to do is its word, how and when it was done comes back as
 * inputs.
 */
package io.github.jedisfailover.internal.monitor;
