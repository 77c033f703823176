package io.github.jedisfailover.internal.client.execution.failure;

import io.github.jedisfailover.internal.base.connection.Dialer;
import io.github.jedisfailover.internal.base.connection.TlsLayer;
import io.github.jedisfailover.topology.NodeAddress;
import java.security.cert.CertificateException;
import java.util.List;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultRedisCredentialsProvider;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisDataException;

/** Recognizes connection failures that persist until a setting is changed, and explains them. */
@NullMarked
public final class LoginFailures {
  private static final String NEEDLESS_PASSWORD = "ERR AUTH <password> called without";
  private static final List<String> AUTH_ERRORS =
      List.of(
          "WRONGPASS", "NOAUTH", "ERR invalid password", "ERR Client sent AUTH", NEEDLESS_PASSWORD);

  private LoginFailures() {}

  /**
   * Returns whether the cause is wrong fixed credentials, an untrusted certificate or an unknown
   * database.
   */
  public static boolean isLasting(Throwable failure, JedisClientConfig config) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateException || isUnknownDatabase(cause)) {
        return true;
      }
      if (cause instanceof JedisDataException && isAboutCredentials(cause.getMessage())) {
        return areFixed(config);
      }
    }
    return false;
  }

  /** Works like {@link #isLasting}, but also counts credentials that a provider may replace. */
  public static boolean isRejection(Throwable failure) {
    return Dialer.hasCause(
        failure,
        cause ->
            cause instanceof CertificateException
                || isUnknownDatabase(cause)
                || isAboutCredentials(cause.getMessage()));
  }

  /** Works like {@link #isLasting}, but a new server may still receive its first password. */
  public static boolean isLastingAtStartup(Throwable failure, JedisClientConfig config) {
    return isLasting(failure, config) && !Causes.root(failure).startsWith(NEEDLESS_PASSWORD);
  }

  /**
   * Returns whether a server has rejected the password, which it may accept once the user exists.
   */
  public static boolean isRejectedPassword(Throwable failure, JedisClientConfig config) {
    return hasFixedPassword(config)
        && Dialer.hasCause(failure, cause -> isAboutCredentials(cause.getMessage()));
  }

  /** Returns whether the client logs in with a password that cannot change. */
  public static boolean hasFixedPassword(JedisClientConfig config) {
    return areFixed(config) && config.getPassword() != null;
  }

  /** Whether this is the server's reply to SELECT with a number that it does not have. */
  public static boolean isUnknownDatabase(Throwable reply) {
    return reply instanceof JedisDataException
        && String.valueOf(reply.getMessage()).startsWith("ERR DB index is out of range");
  }

  /** Returns the cause and the next step for a connection that could not be opened. */
  public static String explain(Throwable failure, NodeAddress node, JedisClientConfig config) {
    String reason = Causes.inParentheses(failure);
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (isUnknownDatabase(cause)) {
        return "database %d does not exist on %s%s. Use a lower number, or raise 'databases' in the Redis configuration"
            .formatted(config.getDatabase(), node, reason);
      }
      if (cause instanceof CertificateException) {
        return "the TLS certificate of %s was rejected%s. Check the certificate and the client's trust store"
            .formatted(node, reason);
      }
    }
    if (Dialer.hasCause(failure, cause -> isAboutCredentials(cause.getMessage()))) {
      return "authentication failed on " + node + reason + ". Check the user and password";
    }
    if (Dialer.hasCause(failure, SSLException.class::isInstance)) {
      return "the TLS handshake with %s failed%s. Check the client's certificate and the server's log"
          .formatted(node, reason);
    }
    return "the connection to %s failed%s. Check the server's log%s"
        .formatted(
            node,
            reason,
            TlsLayer.isAskedFor(config)
                ? ", the network and the client's TLS certificate"
                : " and the network");
  }

  private static boolean isAboutCredentials(@Nullable String message) {
    return message != null && AUTH_ERRORS.stream().anyMatch(message::startsWith);
  }

  /** A custom credentials provider or a token manager may supply other credentials later. */
  private static boolean areFixed(JedisClientConfig config) {
    return config.getAuthXManager() == null
        && (config.getCredentialsProvider() == null
            || config.getCredentialsProvider().getClass() == DefaultRedisCredentialsProvider.class);
  }
}
