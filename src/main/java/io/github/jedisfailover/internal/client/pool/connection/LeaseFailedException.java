package io.github.jedisfailover.internal.client.pool.connection;

import io.github.jedisfailover.topology.NodeAddress;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** No connection could be had from a pool: the command was certainly not sent. */
public final class LeaseFailedException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  /** Why there was no connection. */
  public enum Reason {
    /** The pool was retired: a newer table has the answer. */
    RETIRED,
    /** The connection came after the deadline of a durable write, or after its lease had ended. */
    LATE,
    /** All connections are in use and none came back in time. */
    EXHAUSTED,
    /** The caller stopped waiting while the pool was opening its first connections. */
    WARMING_UP,
    /** Connecting, TLS, authentication or the protocol handshake failed. */
    CONNECT
  }

  private final Reason reason;

  /** Also for a connection that broke before anything of the command was sent on it. */
  public LeaseFailedException(Reason reason, String message, Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  public static LeaseFailedException warmingUp(NodeAddress node) {
    return new LeaseFailedException(
        Reason.WARMING_UP, "The first connections to " + node + " are still being opened", null);
  }

  public Reason reason() {
    return reason;
  }

  /** Returns whether the caller has left the pool's queue without a connection. */
  public boolean leftQueue() {
    return reason == Reason.EXHAUSTED || reason == Reason.WARMING_UP;
  }
}
