/** Applies {@code retryWrites} to calls, and creates and deletes the marker keys. */
package io.github.jedisfailover.internal.client.execution.marking;
