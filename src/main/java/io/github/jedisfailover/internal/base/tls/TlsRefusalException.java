package io.github.jedisfailover.internal.base.tls;

import java.net.SocketException;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A server has answered the TLS handshake, and then refused the connection before its first reply.
 * Redis does that if the client certificate is missing. It sends an alert and closes the socket, so
 * the client either reads the alert or first fails to write. Only advice depends on this type.
 */
@NullMarked
public final class TlsRefusalException extends JedisConnectionException {
  private static final long serialVersionUID = 1L;

  /** TLS 1.2 has no specific alert for a missing certificate. */
  private static final Pattern ALERT =
      Pattern.compile("Received fatal alert: (\\w*certificate|unknown_ca|handshake_failure)");

  private TlsRefusalException(JedisException failure) {
    super(failure.getMessage(), failure.getCause());
  }

  /**
   * Returns a failure that precedes the server's first reply, as this type if it is such a refusal.
   */
  public static JedisException classify(JedisException failure) {
    return failure.getClass() == JedisConnectionException.class
            && Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(TlsRefusalException::isRefusal)
        ? new TlsRefusalException(failure)
        : failure;
  }

  /**
   * A proxy whose server is down fails a read or the very first write. Only the stack shows which
   * operation has failed, because the texts of socket errors are localized.
   */
  private static boolean isRefusal(Throwable cause) {
    if (cause instanceof SSLException) {
      return ALERT.matcher(String.valueOf(cause.getMessage())).find();
    }
    return cause instanceof SocketException
        && !"Socket closed".equals(cause.getMessage()) // This side has closed it.
        && passes(cause, "SSLSocketOutputRecord.")
        && !passes(cause, "SSLSocketOutputRecord.encodeAlert")
        && !passes(cause, "ClientHello");
  }

  private static boolean passes(Throwable cause, String code) {
    return Stream.of(cause.getStackTrace()).anyMatch(frame -> frame.toString().contains(code));
  }
}
