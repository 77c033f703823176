package io.github.jedisfailover.internal.client.execution.failure;

import io.github.jedisfailover.topology.NodeAddress;
import java.security.cert.CertificateException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.DefaultRedisCredentialsProvider;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisDataException;

/** Whether a node that does not let a client in will do so later, without a change of settings. */
@NullMarked
public final class LoginFailures {
  private static final List<String> WORDS =
      List.of("WRONGPASS", "NOAUTH", "ERR invalid password", "ERR Client sent AUTH");

  private LoginFailures() {}

  /** Wrong credentials that stay the same, an untrusted certificate, or an unknown database. */
  public static boolean isLasting(Throwable failure, JedisClientConfig login) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateException || isUnknownDatabase(cause)) {
        return true;
      }
      if (cause instanceof JedisDataException && isAboutCredentials(cause.getMessage())) {
        return areFixed(login);
      }
    }
    return false;
  }

  /** Whether this is the server's reply to SELECT with a number that it does not have. */
  public static boolean isUnknownDatabase(Throwable reply) {
    return reply instanceof JedisDataException
        && String.valueOf(reply.getMessage()).startsWith("ERR DB index is out of range");
  }

  /** The cause and the next step for a failure that is {@link #isLasting lasting}. */
  public static String explain(Throwable failure, NodeAddress node, JedisClientConfig login) {
    String reason = Causes.inParentheses(failure);
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (isUnknownDatabase(cause)) {
        return "database %d does not exist on %s%s. Use a lower number, or raise 'databases' in the Redis configuration"
            .formatted(login.getDatabase(), node, reason);
      }
      if (cause instanceof CertificateException) {
        return "the TLS certificate of %s was rejected%s. Check the certificate and the client's trust store"
            .formatted(node, reason);
      }
    }
    return "authentication failed on " + node + reason + ". Check the user and password";
  }

  private static boolean isAboutCredentials(String message) {
    return message != null && WORDS.stream().anyMatch(message::startsWith);
  }

  /** A provider of the application's own, or a manager of tokens, may bring others. */
  private static boolean areFixed(JedisClientConfig login) {
    return login.getAuthXManager() == null
        && (login.getCredentialsProvider() == null
            || login.getCredentialsProvider().getClass() == DefaultRedisCredentialsProvider.class);
  }
}
