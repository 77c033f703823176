package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.internal.base.jedis.CurrentSocketFactory;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Locale;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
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
    if (options != null) {
      factory = options.createSslContext().getSocketFactory();
    } else if (factory == null) {
      factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
    } else if (factory instanceof CurrentSocketFactory ours) {
      factory = ours.resuming();
    }
    SSLSocket tls = (SSLSocket) factory.createSocket(plain, node.getHost(), node.getPort(), true);
    tls.setSSLParameters(parameters(config));
    tls.startHandshake();
    boolean verified =
        config.getHostnameVerifier() == null
            || config.getHostnameVerifier().verify(node.getHost(), tls.getSession());
    if (!verified) {
      throw new SSLPeerUnverifiedException("The certificate is not for " + node.getHost());
    }
    return new SSLSocketWrapper(tls, plain);
  }

  /**
   * Returns an engine with the settings of {@link #over}. The caller applies the host name
   * verifier.
   */
  @SuppressWarnings("deprecation") // The settings that SslOptions replaces still apply.
  public static SSLEngine engine(HostAndPort node, JedisClientConfig config)
      throws IOException, GeneralSecurityException {
    SSLContext context;
    if (config.getSslOptions() != null) {
      context = config.getSslOptions().createSslContext();
    } else if (config.getSslSocketFactory() instanceof CurrentSocketFactory ours) {
      context = ours.context();
    } else if (config.getSslSocketFactory() == null) {
      context = SSLContext.getDefault();
    } else {
      throw new GeneralSecurityException("A custom SSLSocketFactory cannot create an SSLEngine");
    }
    SSLEngine engine = context.createSSLEngine(node.getHost(), node.getPort());
    engine.setUseClientMode(true);
    engine.setSSLParameters(parameters(config));
    return engine;
  }

  @SuppressWarnings("deprecation") // The settings that SslOptions replaces still apply.
  private static SSLParameters parameters(JedisClientConfig config) {
    SslOptions options = config.getSslOptions();
    SSLParameters parameters =
        options == null ? config.getSslParameters() : options.getSslParameters();
    if (parameters == null) {
      parameters = new SSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
    }
    return parameters;
  }
}
