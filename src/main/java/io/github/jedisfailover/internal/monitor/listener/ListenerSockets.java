package io.github.jedisfailover.internal.monitor.listener;

import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.config.ListenerTls;
import io.github.jedisfailover.config.ListenerTls.ClientCertificates;
import io.github.jedisfailover.internal.base.connection.TlsSide;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import javax.net.ssl.SSLParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The addresses that a monitor listens on. */
public final class ListenerSockets implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ListenerSockets.class);
  private static final int BACKLOG = 511;

  private final List<Door> doors = new ArrayList<>();

  /**
   * One address.
   *
   * @param tls empty: plain
   */
  public record Door(ServerSocket server, Optional<TlsSide> tls) {
    /** Shakes hands if this door speaks TLS: takes as long as the client likes. */
    Socket opened(Socket raw) throws IOException {
      return tls.isEmpty() ? raw : tls.get().accepted(raw);
    }
  }

  /**
   * Takes the addresses, on these interfaces only.
   *
   * @param hosts to listen on
   * @param port the plain one, unless the configuration has it for TLS
   * @throws IllegalStateException if one is taken or not of this machine
   */
  public static ListenerSockets bind(List<String> hosts, int port, ListenerConfig config) {
    return bind(hosts, port, config, ListenerSockets::problem);
  }

  /**
   * As {@link #bind(List, int, ListenerConfig)}, for a listener with other settings than a voter's.
   *
   * @param problem makes the exception's message from the address and the cause
   */
  public static ListenerSockets bind(
      List<String> hosts,
      int port,
      ListenerConfig config,
      BiFunction<String, IOException, String> problem) {
    ListenerSockets sockets = new ListenerSockets();
    try {
      for (String host : hosts) {
        boolean tlsOnly = config.tls().filter(tls -> tls.port() == port).isPresent();
        if (!tlsOnly) {
          sockets.add(host, port, Optional.empty(), problem);
        }
        if (config.tls().isPresent()) {
          sockets.add(
              host, config.tls().get().port(), config.tls().map(ListenerSockets::side), problem);
        }
      }
      return sockets;
    } catch (RuntimeException e) {
      sockets.close();
      throw e;
    }
  }

  private static TlsSide side(ListenerTls tls) {
    SSLParameters parameters = tls.context().getDefaultSSLParameters();
    if (tls.clients() == ClientCertificates.REQUIRED) {
      parameters.setNeedClientAuth(true);
    } else if (tls.clients() == ClientCertificates.OPTIONAL) {
      parameters.setWantClientAuth(true);
    }
    return new TlsSide(tls.context(), parameters);
  }

  /** Addresses that were taken already; they close with this. */
  public static ListenerSockets of(List<Door> taken) {
    ListenerSockets sockets = new ListenerSockets();
    sockets.doors.addAll(taken);
    return sockets;
  }

  private void add(
      String host,
      int port,
      Optional<TlsSide> tls,
      BiFunction<String, IOException, String> problem) {
    try {
      ServerSocket server = new ServerSocket();
      doors.add(new Door(server, tls));
      server.setReuseAddress(true);
      server.bind(new InetSocketAddress(InetAddress.getByName(host), port), BACKLOG);
    } catch (IOException e) {
      throw new IllegalStateException(problem.apply(host + ":" + port, e), e);
    }
  }

  private static String problem(String address, IOException e) {
    return "Cannot start the monitor: "
        + (String.valueOf(e.getMessage()).contains("in use")
            ? address
                + " is already in use. If another client or JVM on this host runs that monitor,"
                + " remove 'listen' and 'stateDirectory' here, or share one EmbeddedMonitor."
            : "it cannot listen on %s (%s). Set 'listen' or 'listener.bind' to an address of this host."
                .formatted(address, e.getMessage()));
  }

  public List<Door> doors() {
    return doors;
  }

  @Override
  public void close() {
    for (Door door : doors) {
      try {
        door.server().close();
      } catch (IOException e) {
        log.debug("closing {}: {}", door.server(), e.getMessage());
      }
    }
  }
}
