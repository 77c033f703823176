/**
 * Administrative connections to a node or monitor, which another thread can abort, and the queries
 * that several parts send over them.
 *
 * <p><b>Why</b> this is separate from the monitor: observers and the command line query servers
 * too, and need no monitor for that.
 */
package io.github.jedisfailover.internal.base.connection;
