package io.github.jedisfailover.internal.client.cache;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.NullMarked;

/**
 * A socket's input, which can be buffered until whole replies have arrived. The parser cannot stop
 * in the middle of a reply, so a caller may only parse what cannot block it. Not thread-safe.
 *
 * <p>A caller that reads its own reply saves a thread switch. That makes a cache miss about a third
 * faster on loopback, and makes no difference at a round trip of 1 ms.
 */
@NullMarked
final class PrefetchedInput extends InputStream {
  static final int CAPACITY = 16 << 10;

  private final InputStream socket;
  private final byte[] buffer = new byte[CAPACITY];
  private int start;
  private int end;

  /** The length of the replies that were found. The parser gets no bytes beyond them. */
  private int found;

  PrefetchedInput(InputStream socket) {
    this.socket = socket;
  }

  /**
   * Reads the socket once. Returns false after a timeout, at the end of the input, or if the buffer
   * is full.
   */
  boolean prefetch() throws IOException {
    System.arraycopy(buffer, start, buffer, 0, end - start);
    end -= start;
    start = 0;
    try {
      int count = end == CAPACITY ? 0 : socket.read(buffer, end, CAPACITY - end);
      end += Math.max(0, count);
      return count > 0;
    } catch (SocketTimeoutException e) {
      return false;
    }
  }

  /** Returns whether this many whole replies are buffered. Push messages do not count. */
  boolean find(int replies) {
    int at = start;
    for (int left = replies; left > 0; left--) {
      at = endOfValue(at);
      if (at < 0) {
        return false;
      }
    }
    found = at - start;
    return true;
  }

  /** Returns -1 if the RESP value is incomplete. Push messages and attributes precede a value. */
  private int endOfValue(int from) {
    int at = from;
    for (long open = 1; open > 0; open--) {
      int line = at;
      while (at < end && buffer[at] != '\n') {
        at++;
      }
      if (at++ >= end) {
        return -1;
      }
      switch (buffer[line]) {
        case '$', '=', '!' -> at += buffer[line + 1] == '-' ? 0 : length(line) + 2;
        case '*', '~' -> open += length(line);
        case '%' -> open += 2L * length(line);
        case '>' -> open += length(line) + 1;
        case '|' -> open += 2L * length(line) + 1;
        default -> {
          // The line is the whole value.
        }
      }
    }
    return at <= end ? at : -1;
  }

  /** Returns the length in a header, but at most the capacity. It is 0 for nil. */
  private int length(int line) {
    int length = 0;
    for (int at = line + 1; buffer[at] >= '0'; at++) {
      length = Math.min(CAPACITY, length * 10 + buffer[at] - '0');
    }
    return length;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (start == end) {
      return socket.read(into, offset, length);
    }
    int count = Math.min(length, found > 0 ? found : end - start);
    System.arraycopy(buffer, start, into, offset, count);
    start += count;
    found = Math.max(0, found - count);
    return count;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }
}
