/** Runs pipelines and transactions. */
package io.github.jedisfailover.internal.client.execution.batch;
