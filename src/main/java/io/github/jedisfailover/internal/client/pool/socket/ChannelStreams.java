package io.github.jedisfailover.internal.client.pool.socket;

import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Blocking streams over a non-blocking channel. Unlike an ordinary socket, they show without
 * waiting that the peer has closed the connection, and a reader can leave without closing it. An
 * interrupt has no effect on them. One thread at a time may read, and one may write.
 */
@NullMarked
final class ChannelStreams implements Closeable {
  /** The send buffer of a shared connection holds all calls in flight, so this wait is rare. */
  private static final long FULL_BUFFER_NANOS = 1_000_000;

  private static final Consumer<SelectionKey> IGNORE = key -> {};

  private final SocketChannel channel = SocketChannel.open();
  private final Selector selector;
  private volatile BooleanSupplier readerLeaves = () -> false;
  private int waitMillis; // 0 unless the reader tests its condition at this interval.
  private boolean filledBuffer; // The last read may have left bytes behind.

  ChannelStreams() throws IOException {
    try {
      selector = Selector.open();
    } catch (IOException | Error e) {
      channel.close();
      throw e;
    }
  }

  SocketChannel channel() {
    return channel;
  }

  void connect(SocketAddress node, int timeout) throws IOException {
    try {
      channel.socket().connect(node, timeout);
      channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
    } catch (ClosedChannelException | ClosedSelectorException | CancelledKeyException e) {
      throw closed(e);
    }
  }

  /**
   * Returns whether bytes, the end of the stream or an error are pending. No thread may be reading.
   */
  boolean isReadable() {
    try {
      return selector.selectNow(IGNORE) > 0;
    } catch (IOException | ClosedSelectorException | CancelledKeyException e) {
      return true;
    }
  }

  /**
   * Sets a condition that the reader tests when it wakes without input. It then throws a timeout.
   */
  void releaseReaderIf(BooleanSupplier condition) {
    readerLeaves = condition;
  }

  void wakeReader() {
    selector.wakeup();
  }

  /**
   * Lets the reader, which alone may call this, wake after this time without input; 0 for never.
   */
  void wakeReaderAfter(int millis) {
    waitMillis = millis;
  }

  private int receive(ByteBuffer into) throws IOException {
    boolean interrupted = false;
    try {
      int count = filledBuffer ? channel.read(into) : 0;
      while (count == 0 && into.hasRemaining()) {
        interrupted |= InterruptFlag.putAside();
        selector.select(IGNORE, waitMillis);
        count = channel.read(into);
        if (count == 0 && readerLeaves.getAsBoolean()) {
          throw new SocketTimeoutException("Read timed out");
        }
      }
      filledBuffer = !into.hasRemaining();
      return count;
    } catch (ClosedChannelException | ClosedSelectorException | CancelledKeyException e) {
      throw closed(e);
    } finally {
      InterruptFlag.restore(interrupted);
    }
  }

  private void send(ByteBuffer from) throws IOException {
    boolean interrupted = false;
    try {
      while (from.hasRemaining()) {
        if (channel.write(from) == 0) {
          interrupted |= InterruptFlag.putAside();
          LockSupport.parkNanos(this, FULL_BUFFER_NANOS);
        }
      }
    } catch (ClosedChannelException e) {
      throw closed(e);
    } finally {
      InterruptFlag.restore(interrupted);
    }
  }

  private static SocketException closed(Exception cause) {
    SocketException failure = new SocketException("Socket closed");
    failure.initCause(cause);
    return failure;
  }

  InputStream input() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        ByteBuffer one = ByteBuffer.allocate(1);
        return receive(one) < 0 ? -1 : one.get(0) & 0xff;
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        return receive(ByteBuffer.wrap(into, offset, length));
      }

      @Override
      public int available() throws IOException {
        return channel.socket().getInputStream().available();
      }
    };
  }

  OutputStream output() {
    return new OutputStream() {
      @Override
      public void write(int value) throws IOException {
        send(ByteBuffer.wrap(new byte[] {(byte) value}));
      }

      @Override
      public void write(byte[] from, int offset, int length) throws IOException {
        send(ByteBuffer.wrap(from, offset, length));
      }
    };
  }

  /** The selector is closed first, because a registered channel keeps its file descriptor. */
  @Override
  public void close() throws IOException {
    try (channel) {
      selector.close();
    }
  }
}
