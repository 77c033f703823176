/**
 * Decides whether a replica may serve a read: read-your-writes, monotonic reads, sessions and lag
 * bounds.
 */
package io.github.jedisfailover.internal.client.execution.consistency;
