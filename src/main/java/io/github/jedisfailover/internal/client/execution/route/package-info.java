/** Holds the current route table and the circuit breaker of each node. */
package io.github.jedisfailover.internal.client.execution.route;
