package io.github.jedisfailover.internal.client.pool.connection;

import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Detects that a server exited without reading a request. The kernel frees the memory of a killed
 * process before it closes the sockets, and requests that arrive meanwhile are never read. It then
 * resets a socket with unread data, and closes the others in order (RFC 1122, 4.2.2.13). A reset
 * therefore proves that the request did not run, if all of the following hold.
 *
 * <ul>
 *   <li>It was the only request in flight.
 *   <li>No proxy can have sent the reset: client and server know the connection by the same
 *       addresses.
 *   <li>The server has exited: it has also closed the idle connection that watches it, and has done
 *       so in order, which a firewall does not do.
 * </ul>
 *
 * <p>Not thread-safe: each connection has its own.
 */
@NullMarked
final class UnreadRequestDetector {
  private static final Pattern ADDRESSES = Pattern.compile(" addr=(\\S+) laddr=(\\S+) ");

  private final BooleanSupplier hasEnded;
  private int inFlight;
  private boolean direct;

  /**
   * @param hasEnded reports after a reset whether the server has exited; it may block briefly
   */
  UnreadRequestDetector(BooleanSupplier hasEnded) {
    this.hasEnded = hasEnded;
  }

  void sent() {
    inFlight++;
  }

  boolean isInFlight() {
    return inFlight > 0;
  }

  boolean hasSeveralInFlight() {
    return inFlight > 1;
  }

  void answered() {
    inFlight--;
  }

  /**
   * Compares the server's view of the connection with the client's.
   *
   * @param client the reply to {@code CLIENT INFO}
   */
  void seenAs(String client, Socket own) {
    Matcher seen = ADDRESSES.matcher(client);
    direct =
        seen.find()
            && isSame(seen.group(1), own.getLocalAddress(), own.getLocalPort())
            && isSame(seen.group(2), own.getInetAddress(), own.getPort());
  }

  /** Does no DNS lookup, because a name in brackets is only parsed as an IPv6 address. */
  private static boolean isSame(String text, InetAddress host, int port) {
    int colon = text.lastIndexOf(':');
    String name = text.substring(0, Math.max(0, colon));
    try {
      return text.endsWith(":" + port)
          && (name.startsWith("[")
              ? InetAddress.getByName(name).equals(host)
              : name.equals(host.getHostAddress()));
    } catch (UnknownHostException e) {
      return false;
    }
  }

  /** Returns the exception for a request that got no reply. */
  JedisConnectionException unanswered(JedisConnectionException failure) {
    return inFlight == 1 && leftUnread(failure) ? new UnreadRequestException(failure) : failure;
  }

  /**
   * Returns whether the last request in flight did not run. Nothing is known about earlier ones.
   */
  boolean leftUnread(RuntimeException failure) {
    boolean reset =
        failure.getCause() instanceof SocketException e
            && String.valueOf(e.getMessage()).startsWith("Connection reset");
    return reset && direct && hasEnded.getAsBoolean();
  }
}
