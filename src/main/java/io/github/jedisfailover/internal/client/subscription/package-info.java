/**
 * Keeps a subscription active across failovers. This package resubscribes on the next node and
 * reports for how long messages may have been missed.
 *
 * <p><b>Why</b> it is separate from {@code execution}: a call ends at its deadline, but a
 * subscription lasts until the application ends it.
 */
package io.github.jedisfailover.internal.client.subscription;
