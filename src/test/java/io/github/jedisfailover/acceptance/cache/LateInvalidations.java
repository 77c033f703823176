package io.github.jedisfailover.acceptance.cache;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.TcpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import redis.clients.jedis.HostAndPort;

/**
 * A proxy to the master that delivers invalidations as late as Redis' ordering allows: only after
 * the client has sent another request on their connection. It can also hold the replies to misses.
 */
final class LateInvalidations implements AutoCloseable {
  private final RedisNode master;
  private final TcpServer server;
  private volatile CountDownLatch misses = new CountDownLatch(0);
  private final AtomicLong bytesBeforeHold = new AtomicLong();

  LateInvalidations(RedisNode master) {
    this.master = master;
    server = new TcpServer(master.address().host(), 0, this::serve);
  }

  /** Sends a client's connections to the master through this proxy. */
  HostAndPort map(HostAndPort node) {
    return node.getPort() == master.port()
        ? new HostAndPort(server.address().host(), server.address().port())
        : node;
  }

  /** Holds the replies on the connection for misses until the result is run. */
  Runnable holdMisses() {
    return holdMissesAfter(0);
  }

  boolean isHolding() {
    return bytesBeforeHold.get() < 0;
  }

  /** Passes on about this many bytes first. */
  Runnable holdMissesAfter(int bytes) {
    bytesBeforeHold.set(bytes);
    misses = new CountDownLatch(1);
    return misses::countDown;
  }

  private void serve(Socket client) throws IOException {
    try (client;
        Socket node = server.connect(master.address());
        InputStream in = client.getInputStream()) {
      client.setTcpNoDelay(true);
      node.setTcpNoDelay(true);
      StringBuffer greeting = new StringBuffer();
      server.start(() -> passReplies(node, client, greeting));
      byte[] buffer = new byte[4096];
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        if (greeting.length() < buffer.length) {
          greeting.append(new String(buffer, 0, n, StandardCharsets.ISO_8859_1));
        }
        node.getOutputStream().write(buffer, 0, n);
      }
    }
  }

  /** The other connection queries its ID before it sends any {@code CLIENT TRACKING}. */
  private static boolean carriesMisses(StringBuffer greeting) {
    int tracking = greeting.indexOf("TRACKING");
    return tracking >= 0 && greeting.lastIndexOf("\nID\r", tracking) < 0;
  }

  private void passReplies(Socket node, Socket client, StringBuffer greeting)
      throws IOException, InterruptedException {
    ByteArrayOutputStream held = new ByteArrayOutputStream();
    byte[] buffer = new byte[4096];
    try (client;
        InputStream in = node.getInputStream()) {
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        held.write(buffer, 0, n);
        String text = held.toString(StandardCharsets.ISO_8859_1);
        if (carriesMisses(greeting) && bytesBeforeHold.addAndGet(-n) < 0) {
          misses.await();
        }
        if (carriesMisses(greeting) || !text.contains("invalidate") || text.contains("+OK")) {
          held.writeTo(client.getOutputStream());
          held.reset();
        }
      }
    }
  }

  @Override
  public void close() {
    misses.countDown();
    server.close();
  }
}
