package io.github.jedisfailover.internal.client.execution.failure;

import io.github.jedisfailover.topology.NodeAddress;
import java.security.cert.CertificateException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultRedisCredentialsProvider;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisDataException;

/** Recognizes connection failures that persist until a setting is changed, and explains them. */
@NullMarked
public final class LoginFailures {
  private static final List<String> AUTH_ERRORS =
      List.of("WRONGPASS", "NOAUTH", "ERR invalid password", "ERR Client sent AUTH");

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

  /** Whether this is the server's reply to SELECT with a number that it does not have. */
  public static boolean isUnknownDatabase(Throwable reply) {
    return reply instanceof JedisDataException
        && String.valueOf(reply.getMessage()).startsWith("ERR DB index is out of range");
  }

  /** Returns the cause and the next step for a failure that is {@link #isLasting lasting}. */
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
    return "authentication failed on " + node + reason + ". Check the user and password";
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
