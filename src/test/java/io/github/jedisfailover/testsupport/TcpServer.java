package io.github.jedisfailover.testsupport;

import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP server with one thread per connection. Closing the server closes all connections. */
public final class TcpServer implements AutoCloseable {
  private static final int BACKLOG = 1_000;

  private final ServerSocket server;
  private final NodeAddress address;
  private final Thread acceptor;
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
  private final AtomicInteger accepted = new AtomicInteger();
  private volatile boolean closed;

  /** A task that runs on its own thread until a connection is closed. */
  public interface Work {
    void run() throws IOException, InterruptedException;
  }

  /** Serves a connection, which stays open until the handler closes it or the server is closed. */
  public interface Handler {
    void serve(Socket client) throws IOException;
  }

  /** Listens on a free port of the loopback address. */
  public TcpServer(Handler handler) {
    this(RedisServers.LOOPBACK, 0, handler);
  }

  /**
   * @param port the port to listen on, or 0 for any free port
   */
  public TcpServer(String host, int port, Handler handler) {
    try {
      server = new ServerSocket(port, BACKLOG, InetAddress.getByName(host));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    address = new NodeAddress(host, server.getLocalPort());
    acceptor = start(() -> acceptAll(handler));
  }

  private void acceptAll(Handler handler) throws IOException {
    while (true) {
      Socket client = own(server.accept());
      accepted.incrementAndGet();
      start(() -> handler.serve(client));
    }
  }

  public NodeAddress address() {
    return address;
  }

  /** Returns the number of accepted connections, including closed ones. */
  public int accepted() {
    return accepted.get();
  }

  /** Opens an outgoing connection that is closed together with the server. */
  public Socket connect(NodeAddress to) throws IOException {
    return own(new Socket(to.host(), to.port()));
  }

  private Socket own(Socket socket) throws IOException {
    sockets.add(socket);
    if (closed) {
      socket.close();
    }
    return socket;
  }

  public Thread start(Work work) {
    Thread thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException | InterruptedException e) {
                // One side has closed the connection.
              }
            },
            "test-server-" + address.port());
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** Closes all connections. When this method returns, the port refuses new ones. */
  @Override
  public void close() {
    closed = true;
    try {
      server.close();
      for (Socket socket : sockets) {
        socket.close();
      }
      acceptor.join(); // The port stays open until the acceptor has returned from accept().
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
