package io.github.jedisfailover.internal.monitor.core.message;

import org.jspecify.annotations.NullMarked;

/**
 * The state of a connection that has no reply timeout. With TCP keep-alive, it stays open as long
 * as the node's kernel answers, however busy the server is. Node election uses its subscription for
 * this.
 */
@NullMarked
public enum IdleConnection {
  /** It has never been established, or its end is known to be a fault of the client's network. */
  UNKNOWN,
  OPEN,
  /** The node has closed or reset it. */
  CLOSED,
  /** The node's kernel has not answered the keep-alive probes. */
  EXPIRED
}
