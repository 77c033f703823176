/**
 * Runs the read-only Sentinel port of a client that uses node election. It connects the client's
 * topology to the monitors' listener.
 *
 * <p><b>Why</b> each lookup waits for a reply from the master: a supervisor restarts a crashed
 * server before any topology shows it, and other clients do not check run IDs. A periodic check
 * would send them to the empty server until the next period.
 */
package io.github.jedisfailover.internal.discovery.port;
