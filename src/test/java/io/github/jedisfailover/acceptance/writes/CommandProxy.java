package io.github.jedisfailover.acceptance.writes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.jedisfailover.testsupport.TcpServer;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Relays one command and its reply at a time, so that a test can inject a fault at an exact
 * command. It does not support push messages.
 */
public final class CommandProxy implements AutoCloseable {
  private final NodeAddress target;
  private final TcpServer server;
  private final Queue<Exchange> exchanges = new ConcurrentLinkedQueue<>();
  private final Queue<Breakpoint> breakpoints = new ConcurrentLinkedQueue<>();

  /** A command in its wire format, and the client's port, which identifies the connection. */
  public record Request(int connection, String text) {
    private static final Pattern MARKER_SCRIPT =
        Pattern.compile("redis.call\\('select','\\d+'\\)return redis.call\\('(\\w+)'");

    /** The script for a marker key counts as the command that it runs, and not as EVAL. */
    public boolean has(String word) {
      Matcher script = MARKER_SCRIPT.matcher(text);
      String words =
          script.find()
              ? text.replaceFirst("EVAL", script.group(1).toUpperCase(Locale.ROOT))
              : text;
      return words.contains("\r\n" + word + "\r\n");
    }
  }

  /** A command that the server has answered. The reply may not have reached the client. */
  public record Exchange(Request request, String reply) {}

  /** Holds one command back until the test decides what happens to it. */
  public static final class Breakpoint {
    private final String word;
    private final CompletableFuture<Request> reached = new CompletableFuture<>();
    private final CompletableFuture<Boolean> runs = new CompletableFuture<>();
    private final CompletableFuture<String> reply = new CompletableFuture<>();
    private final CompletableFuture<Boolean> replies = new CompletableFuture<>();
    private final CompletableFuture<Socket> client = new CompletableFuture<>();
    private volatile boolean dropsReplies;

    private Breakpoint(String word) {
      this.word = word;
    }

    public boolean isReached() {
      return reached.isDone();
    }

    public Request awaitRequest() throws Exception {
      return Waits.resultOf(reached);
    }

    /** Lets the server run the command, and returns the reply without delivering it. */
    public String execute() throws Exception {
      runs.complete(true);
      return Waits.resultOf(reply);
    }

    public void deliverReply() {
      replies.complete(true);
    }

    /** Lets the server run this command and all later ones of its connection, without replies. */
    public void resumeWithoutReplies() {
      dropsReplies = true;
      runs.complete(true);
      replies.complete(true);
    }

    /** Closes only the client's side. The commands of the held packet can still run. */
    public void disconnectClient() throws Exception {
      Waits.resultOf(client).close();
    }

    /** Closes the connection, unless the reply was delivered. */
    public void disconnect() {
      runs.complete(false);
      replies.complete(false);
    }
  }

  public CommandProxy(NodeAddress target) {
    this.target = target;
    server = new TcpServer(this::serve);
  }

  public NodeAddress address() {
    return server.address();
  }

  /** Holds back the next command that has this name or argument. */
  public Breakpoint breakAt(String word) {
    Breakpoint breakpoint = new Breakpoint(word);
    breakpoints.add(breakpoint);
    return breakpoint;
  }

  /** Returns the answered commands that have this name or argument, in order. */
  public List<Exchange> exchanges(String word) {
    return exchanges.stream().filter(exchange -> exchange.request().has(word)).toList();
  }

  private void serve(Socket client) throws IOException {
    try (client;
        Socket node = server.connect(target);
        InputStream requests = new BufferedInputStream(client.getInputStream());
        InputStream replies = new BufferedInputStream(node.getInputStream())) {
      client.setTcpNoDelay(true);
      boolean dropsReplies = false;
      while (true) {
        Request request = new Request(client.getPort(), readFrame(requests));
        if (request.text().isBlank()) {
          // The client sends Valkey 9 an empty line after a slow reply. The server ignores it.
          node.getOutputStream().write(request.text().getBytes(ISO_8859_1));
          continue;
        }
        Breakpoint stop = claimBreakpoint(request, client);
        boolean held = stop != null;
        if (held && !stop.runs.join()) {
          return;
        }
        node.getOutputStream().write(request.text().getBytes(ISO_8859_1));
        String reply = readFrame(replies);
        exchanges.add(new Exchange(request, reply));
        if (held) {
          stop.reply.complete(reply);
          if (!stop.replies.join()) {
            return;
          }
          dropsReplies |= stop.dropsReplies;
        }
        if (!dropsReplies) {
          client.getOutputStream().write(reply.getBytes(ISO_8859_1));
        }
      }
    }
  }

  /** Returns the unused breakpoint that holds this request, or null. */
  private Breakpoint claimBreakpoint(Request request, Socket client) {
    for (Breakpoint breakpoint : breakpoints) {
      if (request.has(breakpoint.word) && breakpoint.reached.complete(request)) {
        breakpoint.client.complete(client);
        return breakpoint;
      }
    }
    return null;
  }

  private static String readFrame(InputStream in) throws IOException {
    String header = readLine(in);
    char type = header.charAt(0);
    int size = "$=*~%".indexOf(type) < 0 ? -1 : Integer.parseInt(header.substring(1).trim());
    if (size >= 0 && (type == '$' || type == '=')) {
      return header + new String(in.readNBytes(size + 2), ISO_8859_1);
    }
    StringBuilder frame = new StringBuilder(header);
    for (int left = type == '%' ? 2 * size : size; left > 0; left--) {
      frame.append(readFrame(in));
    }
    return frame.toString();
  }

  private static String readLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      line.append((char) next);
    }
    return line.append('\n').toString();
  }

  @Override
  public void close() {
    server.close();
    breakpoints.forEach(Breakpoint::disconnect);
  }
}
