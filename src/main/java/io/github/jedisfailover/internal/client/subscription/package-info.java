/**
 * Keeps a subscription up through failovers: subscribes again at the next node, and says for how
 * long messages may have been missed.
 *
 * <p><b>Why</b> apart from {@code execution}: a call ends at its deadline, a subscription when the
 * application says so.
 */
package io.github.jedisfailover.internal.client.subscription;
