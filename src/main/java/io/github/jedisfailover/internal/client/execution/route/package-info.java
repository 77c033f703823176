/**
 * Holds the current route table, the circuit breaker of each node, and the deadline until which a
 * call waits for a new topology.
 */
package io.github.jedisfailover.internal.client.execution.route;
