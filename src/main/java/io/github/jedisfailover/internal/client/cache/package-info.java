/**
 * The client-side cache. It is treated as one more replica: it serves a read only if it is known to
 * have all writes up to the time that the read needs.
 *
 * <p>A {@code TrackingSession} has two connections to the master. One carries the misses, in the
 * application's protocol, and has {@code CLIENT TRACKING} on. Redis redirects its invalidations to
 * the other, which uses RESP3. A single connection would need RESP3 for the misses too, and Redis
 * 6.2 can put an invalidation into the middle of a reply.
 *
 * <p>A barrier is one command on the connection for invalidations, which succeeds only while the
 * other connection exists. If it was sent after time <i>t</i>, its reply proves that all of the
 * node's writes before <i>t</i> have invalidated their entries. The node's role is checked as well
 * if the read may depend on another node's writes. Heartbeats repeat both checks within {@code
 * maxStaleness}.
 *
 * <p>An invalidation can overtake the reply that it concerns. The store therefore registers an
 * entry before its read is sent, and does not keep the reply if the entry was invalidated
 * meanwhile.
 */
package io.github.jedisfailover.internal.client.cache;
