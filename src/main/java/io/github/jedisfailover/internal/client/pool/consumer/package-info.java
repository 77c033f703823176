/**
 * Accounts for the blocking commands and subscriptions of a pool, and reports when they fill it.
 *
 * <p><b>Why</b> consumers raise the limit of their pool and have no pool of their own: a borrowed
 * connection can begin to block at any time, and idle connections should serve all callers.
 */
package io.github.jedisfailover.internal.client.pool.consumer;
