package io.github.jedisfailover.internal.client.execution.failure;

import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Reports that a retry was not sent, because the present master may have a write that an earlier
 * master lacked. It says nothing about the node.
 */
@NullMarked
public final class VerdictRevokedException extends JedisException {
  private static final long serialVersionUID = 1L;

  public VerdictRevokedException(NodeAddress master) {
    super("The master changed again, and " + master + " may have the write");
  }
}
