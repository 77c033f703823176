package io.github.jedisfailover.acceptance.reads;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.TcpServer;
import java.io.IOException;
import java.net.Socket;
import redis.clients.jedis.HostAndPort;

/** Carries one client's connections to a node, and can delay or hold back what the client sends. */
final class Relay implements AutoCloseable {
  private final TcpServer server = new TcpServer(this::serve);
  private final RedisNode node;
  private volatile long delayMillis;
  private volatile boolean cut;

  Relay(RedisNode node) {
    this.node = node;
  }

  HostAndPort map(HostAndPort address) {
    return address.getPort() == node.port()
        ? HostAndPort.from(server.address().toString())
        : address;
  }

  void delay(long millis) {
    delayMillis = millis;
  }

  /** Discards all further input, as a partition does. */
  void cut() {
    cut = true;
  }

  private void serve(Socket client) throws IOException {
    try (client;
        Socket upstream = server.connect(node.address())) {
      client.setTcpNoDelay(true);
      upstream.setTcpNoDelay(true);
      server.start(
          () -> {
            try (client) {
              upstream.getInputStream().transferTo(client.getOutputStream());
            }
          });
      byte[] buffer = new byte[8_192];
      for (int size = client.getInputStream().read(buffer);
          size >= 0;
          size = client.getInputStream().read(buffer)) {
        DaemonThreads.pause(delayMillis);
        if (!cut) {
          upstream.getOutputStream().write(buffer, 0, size);
        }
      }
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
