/** Reads the nodes' replication offsets, which confirm writes and check reads. */
package io.github.jedisfailover.internal.client.execution.offsets;
