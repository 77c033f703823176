/**
 * Keeps a subscription active across failovers. This package resubscribes on the next node and
 * reports for how long messages may have been missed.
 *
 * <p>A socket that is cut retains its received bytes. The listener's thread subscribes on the next
 * node, delivers that {@code Backlog}, and only then reads the new connection. The old socket is
 * closed before the new one subscribes, so the two never receive at the same time.
 *
 * <p>The listener receives one confirmation for each channel of each command, in order, because
 * callers such as Spring's listener container wait for it without a limit. A new connection only
 * subscribes to the channels that are still wanted, so the client itself supplies the {@code
 * OwedConfirmations} of earlier commands.
 *
 * <p><b>Why</b> it is separate from {@code execution}: a call ends at its deadline, but a
 * subscription lasts until the application ends it.
 */
package io.github.jedisfailover.internal.client.subscription;
