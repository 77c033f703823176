/**
 * Runs a failover or a switchover as its leader: promotes the chosen replica and reconfigures the
 * others.
 */
package io.github.jedisfailover.internal.monitor.core.failover;
