/**
 * Schedules {@code PING} and {@code INFO}, and processes the replies: membership, host names and
 * TILT.
 */
package io.github.jedisfailover.internal.monitor.core.watch;
