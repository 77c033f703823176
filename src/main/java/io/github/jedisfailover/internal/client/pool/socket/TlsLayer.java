package io.github.jedisfailover.internal.client.pool.socket;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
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
 * TLS by Jedis' settings and its defaults, over a socket that stays in sight. What waits for a TLS
 * socket, its own {@code close()} too, ends at once only if the socket below is closed.
 */
@NullMarked
public final class TlsLayer {
  private TlsLayer() {}

  public static boolean isAskedFor(JedisClientConfig config) {
    return config.isSsl() || config.getSslOptions() != null;
  }

  /** Shakes hands within the time-out of the socket. */
  @SuppressWarnings("deprecation") // the settings that SslOptions has replaced still count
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
    }
    if (parameters == null) {
      parameters = new SSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
    }
    SSLSocket tls = (SSLSocket) factory.createSocket(plain, node.getHost(), node.getPort(), true);
    tls.setSSLParameters(parameters);
    tls.startHandshake();
    boolean known =
        config.getHostnameVerifier() == null
            || config.getHostnameVerifier().verify(node.getHost(), tls.getSession());
    if (!known) {
      throw new SSLPeerUnverifiedException("The certificate is not for " + node.getHost());
    }
    return new SSLSocketWrapper(tls, plain);
  }
}
