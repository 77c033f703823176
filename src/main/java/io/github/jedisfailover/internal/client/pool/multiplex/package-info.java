/**
 * Many callers on one connection: their queue, and who writes and reads for all.
 *
 * <p><b>Why</b> the callers do the I/O themselves, by turns: handing a call to another thread and
 * back costs more than the call. The connection's own thread reads only when none of them may: a
 * virtual thread, whose interrupt would close the socket for all, or one that has less time than
 * the socket.
 */
package io.github.jedisfailover.internal.client.pool.multiplex;
