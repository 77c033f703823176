/**
 * Computes from the monitors' reports for how long no other master can be promoted.
 *
 * <p><b>Why</b> the monitors are asked how long they have waited for the master: a monitor that
 * replies to a PING may be about to mark the master as down. <b>Why</b> each monitor has a separate
 * connection and thread: one that hangs must not delay the lease that the others grant. A client
 * that never checks the lease has none of these connections and threads.
 */
package io.github.jedisfailover.internal.discovery.lease;
