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
 * Whether a server that has ended ever read a request that it did not answer. Its system frees the
 * memory of a killed process before it closes the sockets, and for as long requests go out and
 * nobody reads them. Then a socket with something unread is closed by a reset, and one where all
 * was read in order (RFC 1122, 4.2.2.13). So a reset says that the request was not run, if
 *
 * <ul>
 *   <li>it was the only one under way;
 *   <li>nothing stands between that could send a reset of its own: client and server know the
 *       connection by the same addresses;
 *   <li>the server has ended: it has closed its silent connection too, and that in order, which no
 *       firewall does for it.
 * </ul>
 *
 * Not thread-safe: one per connection.
 */
@NullMarked
final class UnreadRequestDetector {
  private static final Pattern ADDRESSES = Pattern.compile(" addr=(\\S+) laddr=(\\S+) ");

  private final BooleanSupplier hasEnded;
  private int underWay;
  private boolean direct;

  /**
   * @param hasEnded asked after a reset; may wait for a moment
   */
  UnreadRequestDetector(BooleanSupplier hasEnded) {
    this.hasEnded = hasEnded;
  }

  void sent() {
    underWay++;
  }

  void answered() {
    underWay--;
  }

  /**
   * @param client what the server knows of this connection, in the words of {@code CLIENT INFO}
   */
  void seenAs(String client, Socket own) {
    Matcher seen = ADDRESSES.matcher(client);
    direct =
        seen.find()
            && isSame(seen.group(1), own.getLocalAddress(), own.getLocalPort())
            && isSame(seen.group(2), own.getInetAddress(), own.getPort());
  }

  /** Looks nothing up: what is in brackets is an address of IPv6, or nothing. */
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

  /** No reply came. */
  JedisConnectionException unanswered(JedisConnectionException failure) {
    return underWay == 1 && leftUnread(failure) ? new UnreadRequestException(failure) : failure;
  }

  /**
   * Whether the last of the requests under way was not run; of those before it nothing is known.
   */
  boolean leftUnread(RuntimeException failure) {
    boolean reset =
        failure.getCause() instanceof SocketException e
            && String.valueOf(e.getMessage()).startsWith("Connection reset");
    return reset && direct && hasEnded.getAsBoolean();
  }
}
