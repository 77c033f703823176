package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * An attempt to connect has failed inside this JVM, for example in the application's credentials
 * provider, address mapper or TLS settings. Whatever its cause is, it is no evidence about the
 * server.
 */
@NullMarked
public final class LocalConnectException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  LocalConnectException(NodeAddress server, Throwable cause) {
    super("cannot connect to " + server, cause);
  }
}
