package io.github.jedisfailover.internal.base.connection;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketOption;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Configures TCP keep-alive with the timing of Redis' {@code tcp-keepalive}. */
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
    Map<String, Integer> values =
        Map.of(
            "TCP_KEEPIDLE", idle,
            "TCP_KEEPINTERVAL", Math.max(1, idle / PROBES),
            "TCP_KEEPCOUNT", PROBES);
    for (SocketOption<?> option : socket.supportedOptions()) {
      if (values.containsKey(option.name())) {
        set(socket, option, values.get(option.name()));
      }
    }
  }

  @SuppressWarnings("unchecked") // Options are found by name: a runtime may lack their class.
  private static void set(Socket socket, SocketOption<?> option, int value) throws IOException {
    socket.setOption((SocketOption<Integer>) option, value);
  }
}
