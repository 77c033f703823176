package io.github.jedisfailover.released;

import io.github.jedisfailover.sentinel.Frame;
import io.github.jedisfailover.testsupport.TcpServer;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** A proxy in front of a voter that records all traffic. */
final class Relay implements AutoCloseable {
  private final NodeAddress voter;
  private final List<Conversation> conversations = new CopyOnWriteArrayList<>();
  private final TcpServer server;

  /**
   * @param announced the address that clients and other voters connect to
   * @param voter the address that the voter listens on
   */
  Relay(NodeAddress announced, NodeAddress voter) {
    this.voter = voter;
    this.server = new TcpServer(announced.host(), announced.port(), this::connect);
  }

  /** Returns all requests and replies so far. */
  List<Exchange> exchanges() {
    return conversations.stream().flatMap(c -> c.exchanges().stream()).toList();
  }

  private void connect(Socket client) throws IOException {
    try (client;
        Socket real = server.connect(voter)) {
      Conversation conversation = new Conversation();
      conversations.add(conversation);
      server.start(() -> pass(real, client, conversation::answered));
      pass(client, real, conversation::asked);
    }
  }

  /** Records each frame before forwarding it, so that no reply is recorded before its request. */
  private static void pass(Socket from, Socket to, Consumer<Frame> note) throws IOException {
    try (to) {
      FrameReader frames = new FrameReader();
      byte[] buffer = new byte[16_384];
      for (int length = from.getInputStream().read(buffer);
          length >= 0;
          length = from.getInputStream().read(buffer)) {
        frames.feed(buffer, length).forEach(note);
        to.getOutputStream().write(buffer, 0, length);
      }
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
