package io.github.jedisfailover.internal.base.connection;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketOption;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Configures TCP keep-alive on a plain socket, below TLS. */
@NullMarked
public final class KeepAlive {
  private static final int PROBES = 3;

  /** Linux rejects a longer idle time. */
  private static final int MAX_SECONDS = 32_767;

  private KeepAlive() {}

  /**
   * As {@code anetKeepAlive}: the system probes a connection that has been idle for this time, and
   * closes it if three probes within the same time again get no answer. Where the JVM cannot set
   * these times, those of the system apply.
   *
   * @param socket the plain socket, below TLS
   * @param seconds 0 for no probes
   */
  public static void set(Socket socket, int seconds) throws IOException {
    socket.setKeepAlive(seconds > 0);
    if (seconds == 0) {
      return;
    }
    int idle = Math.min(seconds, MAX_SECONDS);
    setTimes(socket, idle, Math.max(1, idle / PROBES), PROBES);
  }

  /**
   * Makes an idle connection fail 3 s after the last answer of the peer's kernel.
   *
   * @return whether the JVM has the necessary options
   */
  static boolean setRapid(Socket socket) throws IOException {
    socket.setKeepAlive(true);
    return setTimes(socket, 1, 1, 2);
  }

  /** Whether the JVM and the operating system allow keep-alive times for a single socket. */
  public static boolean isConfigurable() {
    try (Socket socket = new Socket()) {
      return setRapid(socket);
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  private static boolean setTimes(Socket socket, int idle, int interval, int probes)
      throws IOException {
    Map<String, Integer> values =
        Map.of("TCP_KEEPIDLE", idle, "TCP_KEEPINTERVAL", interval, "TCP_KEEPCOUNT", probes);
    int applied = 0;
    for (SocketOption<?> option : socket.supportedOptions()) {
      if (values.containsKey(option.name())) {
        set(socket, option, values.get(option.name()));
        applied++;
      }
    }
    return applied == values.size();
  }

  @SuppressWarnings("unchecked") // Options are found by name: a runtime may lack their class.
  private static void set(Socket socket, SocketOption<?> option, int value) throws IOException {
    socket.setOption((SocketOption<Integer>) option, value);
  }
}
