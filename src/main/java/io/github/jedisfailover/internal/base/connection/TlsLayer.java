package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.internal.base.jedis.CurrentSocketFactory;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Locale;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.SSLSocketWrapper;
import redis.clients.jedis.SslOptions;

/**
 * Adds TLS with Jedis' settings and defaults to a plain socket that stays accessible. An operation
 * that is blocked on a TLS socket, including {@code close()}, only ends at once if the plain socket
 * is closed.
 */
@NullMarked
public final class TlsLayer {
  private TlsLayer() {}

  public static boolean isAskedFor(JedisClientConfig config) {
    return config.isSsl() || config.getSslOptions() != null;
  }

  /**
   * Stops resuming sessions if that may have failed this handshake, and returns whether to retry.
   * Redis with mutual TLS and {@code tls-session-caching no} issues session tickets, but answers
   * them with the alert {@code internal_error}. The JDK shows an alert only in the message.
   */
  @SuppressWarnings("deprecation") // The settings that SslOptions replaces still apply.
  static boolean stopResumingAfter(Throwable failure, JedisClientConfig config) {
    if (config.getSslSocketFactory() instanceof CurrentSocketFactory ours
        && String.valueOf(failure.getCause()).toLowerCase(Locale.ROOT).contains("internal_error")) {
      ours.stopResuming();
      return true;
    }
    return false;
  }

  /** Performs the handshake within the socket's timeout. */
  @SuppressWarnings("deprecation") // The settings that SslOptions replaces still apply.
  public static Socket over(Socket plain, HostAndPort node, JedisClientConfig config)
      throws IOException, GeneralSecurityException {
    SslOptions options = config.getSslOptions();
    SSLSocketFactory factory = config.getSslSocketFactory();
    SSLParameters parameters = config.getSslParameters();
    if (options != null) {
      factory = options.createSslContext().getSocketFactory();
      parameters = options.getSslParameters();
    } else if (factory == null) {
      factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
    } else if (factory instanceof CurrentSocketFactory ours) {
      factory = ours.resuming();
    }
    if (parameters == null) {
      parameters = new SSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
    }
    SSLSocket tls = (SSLSocket) factory.createSocket(plain, node.getHost(), node.getPort(), true);
    tls.setSSLParameters(parameters);
    tls.startHandshake();
    boolean verified =
        config.getHostnameVerifier() == null
            || config.getHostnameVerifier().verify(node.getHost(), tls.getSession());
    if (!verified) {
      throw new SSLPeerUnverifiedException("The certificate is not for " + node.getHost());
    }
    return new SSLSocketWrapper(tls, plain);
  }
}
