/**
 * Reports the reads that replicas and the client-side cache serve to the master, with {@code
 * TOUCH}. LRU and LFU eviction would otherwise take the most popular keys for unused ones.
 *
 * <p>Callers only note keys in {@code PendingKeys}. One thread sends them on a connection outside
 * the pool, so that no call waits for it, and no observer, tracking or consistency rule sees it.
 * Reading from the master under such a policy would be simpler, but would leave the replicas idle
 * and would not cover the cache.
 *
 * <p>Of the client's packages, it uses only {@code routing} and {@code pool}.
 */
package io.github.jedisfailover.internal.client.touch;
