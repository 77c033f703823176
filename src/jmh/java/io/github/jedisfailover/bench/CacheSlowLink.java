package io.github.jedisfailover.bench;

import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/** A proxy on the loopback address that limits large replies to about 6 MB/s per connection. */
final class CacheSlowLink implements AutoCloseable {
  private static final int CHUNK_BYTES = 16 << 10;
  private static final long CHUNK_NANOS = CHUNK_BYTES * 1_000L / 6;

  private final ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();

  CacheSlowLink(NodeAddress server) throws IOException {
    threads.execute(() -> accept(server));
  }

  NodeAddress address() {
    return new NodeAddress(port.getInetAddress().getHostAddress(), port.getLocalPort());
  }

  private void accept(NodeAddress server) {
    try {
      while (true) {
        Socket client = port.accept();
        Socket node = new Socket(server.host(), server.port());
        threads.execute(() -> pass(client, node));
        threads.execute(() -> pass(node, client));
      }
    } catch (IOException e) {
      // The proxy was closed.
    }
  }

  private static void pass(Socket from, Socket to) {
    try (InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream()) {
      to.setTcpNoDelay(true);
      byte[] chunk = new byte[CHUNK_BYTES];
      for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
        out.write(chunk, 0, count);
        if (count == CHUNK_BYTES) {
          LockSupport.parkNanos(CHUNK_NANOS);
        }
      }
    } catch (IOException e) {
      // One side has closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    port.close();
    threads.shutdown();
  }
}
