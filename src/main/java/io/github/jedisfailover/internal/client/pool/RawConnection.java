package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.client.pool.connection.LiveConnections;
import io.github.jedisfailover.internal.client.pool.connection.SharedNodeSocket;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * An authenticated connection outside the pool, whose owner reads and writes the protocol itself.
 * It is cut together with the node's pool. Thread-safe.
 */
@NullMarked
public final class RawConnection implements AutoCloseable {
  private final NodeDialler dialler;
  private final SharedNodeSocket socket;
  private final AtomicBoolean closed = new AtomicBoolean();

  RawConnection(NodeDialler dialler, LiveConnections live) {
    this.dialler = dialler;
    socket = new SharedNodeSocket(dialler.dial(), live);
  }

  public InputStream input() throws IOException {
    return socket.input();
  }

  /** The system accepts at least 128 KiB without blocking, even if the server reads nothing. */
  public OutputStream output() throws IOException {
    socket.connection().socket().widen();
    return socket.output();
  }

  /**
   * Limits each further read. A timeout then leaves the connection usable.
   *
   * @param millis 0 for no limit
   */
  public void readTimeout(int millis) throws IOException {
    socket.connection().socket().keepOpenOnTimeout();
    socket.connection().setSoTimeout(millis);
  }

  /** Whether the credentials have been renewed, so that the connection must be replaced. */
  public boolean hasNewToken() {
    return socket.connection().hasNewToken();
  }

  /** Closes the socket, even while other threads use it. */
  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      dialler.end(socket.connection());
    }
  }
}
