package io.github.jedisfailover.released;

import io.github.jedisfailover.sentinel.Frame;
import io.github.jedisfailover.testsupport.TcpServer;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Replays the recorded replies of a released voter. */
final class PlayedVoter implements AutoCloseable {
  private static final String VOTE = "SENTINEL is-master-down-by-addr";

  private final Moved moved;
  private final List<String> heard = new CopyOnWriteArrayList<>();
  private final Set<Socket> subscribers = ConcurrentHashMap.newKeySet();
  private final TcpServer server;
  private volatile List<Exchange> script;

  /**
   * @param moved maps the recorded addresses to those of this run
   */
  PlayedVoter(NodeAddress address, Moved moved, List<Exchange> script) {
    this.moved = moved;
    this.script = List.copyOf(script);
    this.server = new TcpServer(address.host(), address.port(), this::serve);
  }

  /** Replaces the recording that is replayed. */
  void play(List<Exchange> next) {
    script = List.copyOf(next);
  }

  /** The requests so far. */
  List<String> heard() {
    return List.copyOf(heard);
  }

  boolean hasListeners() {
    return !subscribers.isEmpty();
  }

  /** Sends an event to all subscribers. */
  synchronized void tell(String event) {
    try {
      for (Socket subscriber : subscribers) {
        subscriber.getOutputStream().write(Wire.reply(moved.text(event)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void serve(Socket client) throws IOException {
    FrameReader frames = new FrameReader();
    byte[] buffer = new byte[16_384];
    try (client) {
      for (int length = client.getInputStream().read(buffer);
          length >= 0;
          length = client.getInputStream().read(buffer)) {
        for (Frame request : frames.feed(buffer, length)) {
          answer(client, FrameReader.words(request));
        }
      }
    } finally {
      subscribers.remove(client);
    }
  }

  private synchronized void answer(Socket client, String request) throws IOException {
    heard.add(request);
    for (String reply : replies(request)) {
      client.getOutputStream().write(Wire.reply(reply));
    }
    if (request.startsWith("SUBSCRIBE ")) {
      subscribers.add(client);
    } else if (request.startsWith("UNSUBSCRIBE")) {
      subscribers.remove(client);
    }
  }

  /** Returns the last recorded replies to a request of this format. */
  private List<String> replies(String request) {
    if (request.startsWith("SENTINEL DOUBTS ")) {
      return List.of("-ERR unknown subcommand 'DOUBTS'. Try SENTINEL HELP.");
    }
    Exchange recorded =
        script.stream()
            .filter(e -> Form.of(e.request()).equals(Form.of(request)))
            .reduce((first, second) -> second)
            .orElseThrow(() -> new IllegalStateException("never asked before: " + request));
    return recorded.replies().stream()
        .map(r -> recorded.asks(VOTE) ? vote(r, recorded.request(), request) : moved.text(r))
        .toList();
  }

  /** Adapts a recorded vote to the candidate and the epoch of the current request. */
  private static String vote(String recorded, String before, String now) {
    String[] asked = now.split(" ");
    String answer = recorded.replace(before.split(" ")[5], asked[5]);
    return asked[5].equals("*") ? answer : answer.replaceAll(":\\d+]$", ":" + asked[4] + "]");
  }

  @Override
  public void close() {
    server.close();
  }
}
