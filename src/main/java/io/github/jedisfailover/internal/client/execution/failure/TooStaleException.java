package io.github.jedisfailover.internal.client.execution.failure;

import io.github.jedisfailover.topology.NodeAddress;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** A replica is not, or not any more, proven to have what the read must see. */
public final class TooStaleException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  public TooStaleException(NodeAddress node) {
    super("Replica " + node + " is not known to have caught up");
  }

  /** One per read while replicas are behind: where it was made says nothing. */
  @Override
  public Throwable fillInStackTrace() {
    return this;
  }
}
