package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;

/**
 * Finds out whether a port uses TLS, to explain why a connection failed. A mismatch otherwise looks
 * like a timeout or a reset connection. A probe never sends credentials, and it returns {@code
 * true} only if the server's reply proves the mismatch.
 */
@NullMarked
public final class TlsProbe {
  private static final int TIMEOUT_MILLIS = 250;

  private TlsProbe() {}

  /** Whether the client uses TLS and the server answers a plaintext PING. */
  public static boolean serverLacksTls(NodeAddress server, JedisClientConfig config) {
    if (!TlsLayer.isAskedFor(config)) {
      return false;
    }
    try (Socket socket = new Socket()) {
      connect(socket, server, config);
      socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
      int first = socket.getInputStream().read();
      return first == '+' || first == '-';
    } catch (IOException | RuntimeException e) { // The address mapper may throw.
      return false;
    }
  }

  /** Whether the client does not use TLS and the server answers a TLS handshake. */
  public static boolean serverRequiresTls(NodeAddress server, JedisClientConfig config) {
    if (TlsLayer.isAskedFor(config)) {
      return false;
    }
    SSLSocketFactory factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
    try (Socket socket = new Socket()) {
      connect(socket, server, config);
      try (SSLSocket tls =
          (SSLSocket) factory.createSocket(socket, server.host(), server.port(), true)) {
        tls.startHandshake();
        return true;
      }
    } catch (SSLHandshakeException e) {
      return e.getCause() instanceof CertificateException
          || String.valueOf(e.getMessage()).contains("Received fatal alert");
    } catch (IOException | RuntimeException e) { // The address mapper may throw.
      return false;
    }
  }

  private static void connect(Socket socket, NodeAddress server, JedisClientConfig config)
      throws IOException {
    HostAndPort target = Dialer.target(server, config);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.connect(new InetSocketAddress(target.getHost(), target.getPort()), TIMEOUT_MILLIS);
  }
}
