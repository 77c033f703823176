package io.github.jedisfailover.testsupport;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Passes bytes on to a node at once, and what the node says back after a delay, in order. */
public final class SlowLink implements AutoCloseable {
  private static final byte[] END = new byte[0];

  private final NodeAddress target;
  private final TcpServer server;
  private volatile long delayNanos;

  private record Chunk(long dueNanos, byte[] bytes) {}

  private SlowLink(String host, NodeAddress target, Duration delay) {
    this.target = target;
    this.delayNanos = delay.toNanos();
    this.server = new TcpServer(host, 0, this::serve);
  }

  public static SlowLink to(RedisNode node, Duration delay) {
    return at(node.address().host(), node, delay);
  }

  /** Listens on another loopback address than the node does. */
  public static SlowLink at(String host, RedisNode node, Duration delay) {
    return new SlowLink(host, node.address(), delay);
  }

  /** Where to connect instead of to the node. */
  public NodeAddress address() {
    return server.address();
  }

  /** For what comes from now on; what is under way keeps its place before it. */
  public void delay(Duration delay) {
    delayNanos = delay.toNanos();
  }

  private void serve(Socket client) throws IOException {
    Socket node;
    try {
      node = server.connect(target);
    } catch (IOException e) {
      client.setSoLinger(true, 0); // as the proxy of a container engine: accepted, then reset
      client.close();
      return;
    }
    client.setTcpNoDelay(true);
    node.setTcpNoDelay(true);
    BlockingQueue<Chunk> late = new LinkedBlockingQueue<>();
    server.start(() -> read(node.getInputStream(), late));
    server.start(() -> write(late, client, node));
    pass(client.getInputStream(), node);
  }

  private static void pass(InputStream from, Socket to) throws IOException {
    try (to) {
      from.transferTo(to.getOutputStream());
    }
  }

  private void read(InputStream from, BlockingQueue<Chunk> late) throws IOException {
    try {
      byte[] buffer = new byte[65536];
      for (int n = from.read(buffer); n >= 0; n = from.read(buffer)) {
        late.add(new Chunk(System.nanoTime() + delayNanos, Arrays.copyOf(buffer, n)));
      }
    } finally {
      late.add(new Chunk(System.nanoTime(), END));
    }
  }

  private static void write(BlockingQueue<Chunk> late, Socket to, Socket node)
      throws IOException, InterruptedException {
    try (to;
        node) {
      OutputStream out = to.getOutputStream();
      for (Chunk next = late.take(); next.bytes() != END; next = late.take()) {
        TimeUnit.NANOSECONDS.sleep(next.dueNanos() - System.nanoTime());
        out.write(next.bytes());
      }
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
