package io.github.jedisfailover.internal.client.pool.socket;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;

/**
 * A socket's input, whose received bytes stay readable after it is closed. It lies below TLS. One
 * thread reads. Any thread may close it, and waits neither for the reader nor for the server.
 */
@NullMarked
public final class RetainedInput {
  /** Exceeds usual receive buffers, and stops a server that refills the socket during the copy. */
  public static final int MAX_BYTES = 16 << 20;

  private final InputStream in;
  private final Closeable socket;
  private final ReentrantLock lock = new ReentrantLock();
  private final Queue<ByteBuffer> chunks = new ArrayDeque<>();
  private int bytes;
  private boolean reading;
  private volatile boolean closed;

  RetainedInput(InputStream in, Closeable socket) {
    this.in = in;
    this.socket = socket;
  }

  public boolean isClosed() {
    return closed;
  }

  /** Returns how many bytes have been received and not read. */
  public int available() {
    lock.lock();
    try {
      return closed ? bytes : inSocket();
    } finally {
      lock.unlock();
    }
  }

  private int inSocket() {
    try {
      return in.available();
    } catch (IOException e) {
      return 0;
    }
  }

  int read(byte[] into, int offset, int length) throws IOException {
    lock.lock();
    try {
      if (closed) {
        return readRetained(into, offset, length);
      }
      reading = true;
    } finally {
      lock.unlock();
    }
    try {
      return in.read(into, offset, length);
    } finally {
      endRead();
    }
  }

  private int readRetained(byte[] into, int offset, int length) throws SocketException {
    ByteBuffer chunk = chunks.peek();
    if (chunk == null) {
      throw new SocketException("Socket closed");
    }
    int count = Math.min(length, chunk.remaining());
    chunk.get(into, offset, count);
    bytes -= count;
    if (!chunk.hasRemaining()) {
      chunks.remove();
    }
    return count;
  }

  private void endRead() throws IOException {
    lock.lock();
    try {
      reading = false;
      if (closed) {
        retainAndClose();
      }
    } finally {
      lock.unlock();
    }
  }

  /** A read in progress that has input is about to return, and then completes the closing. */
  void close() throws IOException {
    lock.lock();
    try {
      closed = true;
      if (!reading) {
        retainAndClose();
      } else if (inSocket() == 0) {
        socket.close();
      }
    } finally {
      lock.unlock();
    }
  }

  private void retainAndClose() throws IOException {
    try {
      int size = nextChunkSize();
      while (size > 0) {
        byte[] chunk = new byte[size];
        int count = in.read(chunk);
        if (count < 0) {
          return;
        }
        chunks.add(ByteBuffer.wrap(chunk, 0, count));
        bytes += count;
        size = nextChunkSize();
      }
    } catch (IOException | OutOfMemoryError e) {
      // The input ends earlier. The calling thread may have further sockets to close.
    } finally {
      socket.close();
    }
  }

  private int nextChunkSize() {
    return Math.min(inSocket(), Math.min(WatchedSocket.PART_BYTES, MAX_BYTES - bytes));
  }
}
