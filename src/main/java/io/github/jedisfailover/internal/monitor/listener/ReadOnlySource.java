package io.github.jedisfailover.internal.monitor.listener;

import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.listener.clients.ClientState;
import io.github.jedisfailover.internal.monitor.listener.commands.ServerContext.Purpose;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Supplies what a listener without a core reports. Called by the threads of its connections. */
@NullMarked
public interface ReadOnlySource {
  /** Returns the group as this caller may use it. It blocks only for a bounded time. */
  CoreView view(Caller caller, Purpose purpose) throws InterruptedException;

  /** Whether a master's address is known, even if some callers cannot use it. */
  boolean hasFoundGroup();

  /** Whether the search for the group has met no problem so far. */
  boolean isStarting();

  /** Returns a master that another port has confirmed since that time. Never blocks. */
  Optional<NodeAddress> masterOfPeers(Caller caller, long sinceMillis);

  /** Explains to an operator why a view has no group. */
  String whyNoGroup();

  /**
   * The sender of a request.
   *
   * @param observer whether it is this library, which checks the master's process itself
   * @param remote whether it runs on another host, where loopback addresses lead elsewhere
   * @param reached the address at which its connection has arrived
   */
  record Caller(boolean observer, boolean remote, NodeAddress reached) {
    static Caller of(ClientState client, Socket socket) {
      InetAddress from = socket.getInetAddress();
      InetAddress to = socket.getLocalAddress();
      return new Caller(
          client.isObserver(),
          !from.isLoopbackAddress() && !from.equals(to),
          new NodeAddress(to.getHostAddress(), socket.getLocalPort()));
    }
  }
}
