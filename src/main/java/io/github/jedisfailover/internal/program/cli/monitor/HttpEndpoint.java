package io.github.jedisfailover.internal.program.cli.monitor;

import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Serves the metrics and probes of {@code --http}. No request waits for Redis. */
@NullMarked
final class HttpEndpoint implements AutoCloseable {
  private static final Log log = Log.of(HttpEndpoint.class);
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";
  private static final int MAX_CONNECTIONS = 256;

  /** The JDK's server reads its limits only from system properties. Times are in seconds. */
  private static final Map<String, String> LIMITS =
      Map.of(
          "jdk.httpserver.maxConnections", String.valueOf(MAX_CONNECTIONS),
          "sun.net.httpserver.maxReqHeaderSize", "16384",
          "sun.net.httpserver.maxReqTime", "10",
          "sun.net.httpserver.maxRspTime", "10");

  private final NodeAddress address;
  private final HttpServer server;

  private HttpEndpoint(NodeAddress address, HttpServer server) {
    this.address = address;
    this.server = server;
  }

  /**
   * Takes the address. Requests wait until {@link #serve} is called.
   *
   * @throws IllegalArgumentException if the address is invalid or cannot be used
   */
  static HttpEndpoint bind(String hostAndPort) {
    NodeAddress address = parse(hostAndPort);
    if (ModuleLayer.boot().findModule("jdk.httpserver").isEmpty()) {
      throw new IllegalArgumentException(
          "--http needs the module jdk.httpserver. Add it to this Java runtime, or use a full JRE.");
    }
    LIMITS.forEach(System.getProperties()::putIfAbsent);
    try {
      InetSocketAddress local = new InetSocketAddress(address.host(), address.port());
      return new HttpEndpoint(address, HttpServer.create(local, MAX_CONNECTIONS));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "Cannot open the HTTP port %s (%s). Give --http a free port, and an address of this host or 0.0.0.0."
              .formatted(address, e.getMessage()),
          e);
    }
  }

  private static NodeAddress parse(String hostAndPort) {
    try {
      return NodeAddress.parse(hostAndPort);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "--http must be HOST:PORT with a port from 1 to 65535, such as 0.0.0.0:8080 or [::1]:8080.",
          e);
    }
  }

  void serve(MonitorMetrics metrics) {
    // The server reads a request on the executor, so slow clients would exhaust a fixed pool.
    server.setExecutor(DaemonThreads.temporary("http"));
    server.createContext("/", exchange -> answer(exchange, metrics));
    server.start();
    log.info("Metrics and probes are served at http://{}", address);
  }

  private static void answer(HttpExchange exchange, MonitorMetrics metrics) throws IOException {
    if (!exchange.getRequestMethod().matches("GET|HEAD")) {
      exchange.getResponseHeaders().set("Allow", "GET, HEAD");
      send(exchange, HTTP_BAD_METHOD, TEXT, "Use GET or HEAD.\n");
      return;
    }
    switch (exchange.getRequestURI().getPath()) {
      case "/metrics" -> send(exchange, HTTP_OK, PROMETHEUS_TEXT, metrics.scrape());
      case "/livez" -> send(exchange, HTTP_OK, TEXT, "OK\n");
      case "/readyz" -> {
        if (metrics.ready()) {
          send(exchange, HTTP_OK, TEXT, "OK\n");
        } else {
          send(exchange, HTTP_UNAVAILABLE, TEXT, "The group was not found yet. See the log.\n");
        }
      }
      default -> send(exchange, HTTP_NOT_FOUND, TEXT, "Use /metrics, /livez or /readyz.\n");
    }
  }

  private static void send(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", type);
      if ("HEAD".equals(exchange.getRequestMethod())) {
        exchange.sendResponseHeaders(status, -1);
      } else {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        // The server frees a departed client's slot only on an exception, which close() swallows.
        exchange.getResponseBody().flush();
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
