package io.github.jedisfailover.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Reserves port numbers against other JVMs that use the test kit on this machine, also while a
 * killed server is down. A claim is an open UDP socket on that port, since servers and monitors use
 * TCP. It ends with the JVM, even after a crash, and leaves no file. Thread-safe.
 */
@NullMarked
final class PortClaims {
  private static final Map<Integer, DatagramChannel> HELD = new ConcurrentHashMap<>();

  private PortClaims() {}

  /** Returns the number of claims. Each one is an open socket. */
  static int count() {
    return HELD.size();
  }

  /** Returns {@code false} if the port is claimed already, here or elsewhere. */
  static boolean claim(int port) {
    DatagramChannel channel = open();
    try {
      HELD.put(port, channel.bind(new InetSocketAddress("127.0.0.1", port)));
      return true;
    } catch (IOException e) {
      close(channel);
      return false;
    }
  }

  /** Does nothing if this JVM has not claimed it. */
  static void release(int port) {
    DatagramChannel channel = HELD.remove(port);
    if (channel != null) {
      close(channel);
    }
  }

  private static DatagramChannel open() {
    try {
      return DatagramChannel.open(StandardProtocolFamily.INET);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void close(DatagramChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
