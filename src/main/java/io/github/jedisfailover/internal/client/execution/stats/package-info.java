/** Counts and traces calls for metrics, the health report and the dump. */
package io.github.jedisfailover.internal.client.execution.stats;
