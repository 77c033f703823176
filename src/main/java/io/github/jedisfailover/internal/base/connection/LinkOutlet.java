package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;

/**
 * How the connections of a process leave it.
 *
 * @param source {@code bind-source-addr}; empty: the system chooses
 * @param tls empty: they are plain
 */
public record LinkOutlet(Optional<String> source, Optional<TlsSide> tls) {
  /** A socket that is not connected yet. */
  Socket newSocket() throws IOException {
    Socket socket = new Socket();
    try {
      if (source.isPresent()) {
        socket.bind(new InetSocketAddress(InetAddress.getByName(source.get()), 0));
      }

      return socket;
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  /** The connection as it is used from now on. */
  Socket secure(Socket raw, NodeAddress address) throws IOException {
    return tls.isPresent() ? tls.get().opened(raw, address.host()) : raw;
  }
}
