/**
 * Limits the connection attempts to a node that refuses them, and lets callers sleep until it
 * accepts one.
 *
 * <p><b>Why</b>: the callers share their CPU with the monitor that performs the failover. If each
 * of them retried by itself, a few hundred would use up a container's CPU limit.
 */
package io.github.jedisfailover.internal.client.pool.dial;
