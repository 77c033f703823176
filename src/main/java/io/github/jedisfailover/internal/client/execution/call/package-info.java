/**
 * Runs one command until its deadline: attempts, retries, and the lookup of a write's outcome after
 * a failover.
 */
package io.github.jedisfailover.internal.client.execution.call;
