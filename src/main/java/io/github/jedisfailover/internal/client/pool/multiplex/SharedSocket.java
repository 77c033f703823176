package io.github.jedisfailover.internal.client.pool.multiplex;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;

/** A connection to a node, logged in, as those need it who share it. */
@NullMarked
public interface SharedSocket {
  /** Jedis' own object; not to be used for I/O beside the streams. */
  Connection connection();

  /** A read fails, and ends the connection, after the time-out of the socket. */
  InputStream input() throws IOException;

  /** So does a write. */
  OutputStream output() throws IOException;

  /** Whether there are signs that the server has ended; costs a system call. */
  boolean mayHaveEnded();

  /** Whether this failure proves that the server never read the last bytes that were sent. */
  boolean leftUnread(RuntimeException failure);

  /** Closes the socket under whoever uses it. */
  void cut();
}
