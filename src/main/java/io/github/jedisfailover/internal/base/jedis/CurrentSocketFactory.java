package io.github.jedisfailover.internal.base.jedis;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Creates each socket with the current context. Jedis' configuration cannot replace its factory
 * after a certificate renewal.
 */
@NullMarked
public final class CurrentSocketFactory extends SSLSocketFactory {
  private final Supplier<SSLContext> context;
  private volatile @Nullable SSLContext shared;

  public CurrentSocketFactory(Supplier<SSLContext> context) {
    this.context = context;
  }

  /**
   * Wraps loaded keys and certificates in a context for one connection, which is cheap. A shared
   * context would resume sessions, and Redis aborts such a handshake if it checks client
   * certificates and has {@code tls-session-caching no}.
   */
  public static SSLContext withoutSessions(
      String protocol, KeyManager @Nullable [] keys, TrustManager @Nullable [] trust) {
    try {
      SSLContext fresh = SSLContext.getInstance(protocol);
      fresh.init(keys, trust, null);
      return fresh;
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("TLS cannot be initialized: " + e.getMessage(), e);
    }
  }

  /** Starts an empty session cache for {@link #resuming}. Call it again after each renewal. */
  public void startResuming() {
    shared = context.get();
  }

  public void stopResuming() {
    shared = null;
  }

  /**
   * Returns a factory that resumes sessions, if that is enabled. The caller must reconnect if the
   * server aborts such a handshake, which Jedis' own connections do not.
   */
  public SSLSocketFactory resuming() {
    SSLContext sessions = shared;
    return sessions == null ? this : sessions.getSocketFactory();
  }

  /** Returns the context for one connection. */
  public SSLContext context() {
    return context.get();
  }

  private SSLSocketFactory current() {
    return context.get().getSocketFactory();
  }

  @Override
  public String[] getDefaultCipherSuites() {
    return current().getDefaultCipherSuites();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return current().getSupportedCipherSuites();
  }

  @Override
  public Socket createSocket() throws IOException {
    return current().createSocket();
  }

  @Override
  public Socket createSocket(Socket plain, String host, int port, boolean autoClose)
      throws IOException {
    return current().createSocket(plain, host, port, autoClose);
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return current().createSocket(host, port);
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return current().createSocket(host, port);
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    return current().createSocket(host, port, local, localPort);
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    return current().createSocket(host, port, local, localPort);
  }
}
