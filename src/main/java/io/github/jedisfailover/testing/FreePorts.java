package io.github.jedisfailover.testing;

import io.github.jedisfailover.internal.base.runtime.Entropy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports that are free now, and that no other JVM with this kit is given before this one ends; those
 * of {@link RedisServers} until these are closed. Drawn from below Linux' range for outgoing
 * connections: a client that keeps dialling a dead server's port inside that range may be given the
 * same port as its own and then talks to itself. Thread-safe.
 */
public final class FreePorts {
  private static final int FIRST = 12_000;

  /** A prime number, so that any step visits all ports before it repeats one. */
  private static final int COUNT = 19_997;

  private static final int LAST = FIRST + COUNT - 1;
  private static final int STEP = (int) Entropy.between(1, COUNT - 1);

  /**
   * The clients of a JVM share their write times by the master's address. With a reused port, a
   * test would inherit those of an earlier one, and its reads would avoid the replicas.
   */
  private static final AtomicInteger CURSOR =
      new AtomicInteger((int) Entropy.between(0, COUNT - 1));

  private static final int TRIES = 1_000;

  private final Set<Integer> given = ConcurrentHashMap.newKeySet();

  /** Has given none yet. */
  public FreePorts() {}

  /**
   * A free port that nobody else was given.
   *
   * @param host of this machine, such as {@code 127.0.0.1}
   * @return 12000 to 32000
   * @throws IllegalStateException if there is none
   */
  public int any(String host) {
    for (int i = 0; i < TRIES; i++) {
      int port = FIRST + CURSOR.updateAndGet(last -> (last + STEP) % COUNT);
      if (take(host, port)) {
        return port;
      }
    }
    throw new IllegalStateException("no free port in " + FIRST + ".." + LAST + " on " + host);
  }

  /**
   * The wanted port if it is free, else any.
   *
   * @param host of this machine
   * @param port the wanted one
   * @return a free port
   */
  public int preferably(String host, int port) {
    return take(host, port) ? port : any(host);
  }

  private boolean take(String host, int port) {
    if (!PortClaims.claim(port)) {
      return false;
    }
    if (!isFree(host, port)) {
      PortClaims.release(port);
      return false;
    }
    return given.add(port);
  }

  /** For others again: nothing listens there any more, and nothing will. */
  void giveBack() {
    given.forEach(PortClaims::release);
    given.clear();
  }

  static boolean isFree(String host, int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
