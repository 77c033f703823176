/**
 * Acceptance tests on real servers, grouped by the guarantee that they check.
 *
 * <ul>
 *   <li>{@code calls}: commands, pipelines, transactions and subscriptions behave as in Jedis.
 *   <li>{@code diagnostics}: events, health and the log report what happened.
 *   <li>{@code durability}: an acknowledged durable write is never lost.
 *   <li>{@code election}: clients that the nodes elect need no voters, port or disk.
 *   <li>{@code failover}: a failed master is replaced, a healthy one is not, and calls continue.
 *   <li>{@code observers}: a client without a monitor of its own finds the master.
 *   <li>{@code pools}: pooled and shared connections stay clean and bounded.
 *   <li>{@code reads}: replicas serve only the reads that they may serve.
 *   <li>{@code retries}: with {@code retryWrites}, a write that the new master lacks runs once.
 *   <li>{@code safety}: no data is destroyed, and no write is applied twice.
 *   <li>{@code samples}: the samples and the site work as documented.
 *   <li>{@code security}: TLS, passwords and restricted users work through failovers.
 *   <li>{@code stalls}: a stall or a closed connection delays a write instead of failing it.
 *   <li>{@code startup}: a client starts or says why it cannot, and leaves nothing behind.
 * </ul>
 *
 * <p>{@code fixture} holds what several groups use.
 *
 * <p><b>Why</b> they are apart from the other tests: they take seconds, and they check what an
 * application sees, whichever classes provide it.
 */
package io.github.jedisfailover.acceptance;
