package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Checks whether hosts complete a TCP handshake. A probe uses the address mapper, sends nothing,
 * and closes its connection at once. Probes overlap, and never block the caller.
 */
@NullMarked
public final class HandshakeProbes implements AutoCloseable {
  private static final Log log = Log.of(HandshakeProbes.class);

  /** A thread that is blocked in DNS or in the address mapper cannot be ended. */
  static final int MAX_PER_NODE = 8;

  /** How an attempt to connect has ended. */
  public enum Result {
    CONNECTED,
    /** The host or its firewall has refused it at every address. */
    REFUSED,
    FAILED
  }

  private final DaemonThreads threads;
  private final JedisClientConfig config;
  private final Map<Probe, NodeAddress> running = new ConcurrentHashMap<>();
  private volatile boolean closed;

  public HandshakeProbes(DaemonThreads threads, JedisClientConfig config) {
    this.threads = threads;
    this.config = config;
  }

  /**
   * Starts a probe, unless too many are in progress.
   *
   * @param result receives the outcome, or nothing after a local failure
   */
  public void start(NodeAddress node, Consumer<Result> result) {
    if (Collections.frequency(running.values(), node) < MAX_PER_NODE) {
      Probe probe = new Probe();
      try {
        running.put(probe, node);
        threads.startSoon(
            "dial-" + node, () -> probe.run(node).filter(any -> !closed).ifPresent(result));
      } catch (OutOfMemoryError e) {
        running.remove(probe);
        throw e;
      }
    }
  }

  private final class Probe implements Dialer.Sockets {
    private volatile @Nullable Socket current;

    Optional<Result> run(NodeAddress node) {
      try {
        return Optional.of(connect(Dialer.target(node, config)));
      } catch (RuntimeException | Error e) {
        log.debug("[{}] Cannot probe {}", threads.owner(), node, e);
        return Optional.empty();
      } finally {
        Dialer.close(current);
        running.remove(this);
      }
    }

    private Result connect(HostAndPort target) {
      try {
        Dialer.connect(target, config, this);
        return Result.CONNECTED;
      } catch (JedisConnectionException e) {
        if (Arrays.stream(e.getSuppressed()).anyMatch(BindException.class::isInstance)) {
          throw e; // No packet was sent.
        }
        // A failure includes a host name that has vanished with its container.
        return Arrays.stream(e.getSuppressed()).allMatch(Dialer::isRefusal)
            ? Result.REFUSED
            : Result.FAILED;
      }
    }

    @Override
    public Socket create(InetSocketAddress server) {
      Socket socket = new Socket();
      current = socket;
      try {
        socket.setTcpNoDelay(true); // The first option allocates the file descriptor.
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      if (closed) {
        Dialer.close(socket);
      }
      return socket;
    }
  }

  @Override
  public void close() {
    closed = true;
    running.keySet().forEach(probe -> Dialer.close(probe.current));
  }
}
