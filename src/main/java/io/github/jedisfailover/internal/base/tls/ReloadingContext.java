package io.github.jedisfailover.internal.base.tls;

import io.github.jedisfailover.internal.base.jedis.CurrentSocketFactory;
import io.github.jedisfailover.internal.base.runtime.DelegatingSslContext;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An {@link SSLContext} that gives each connection the last valid version of its stores.
 * Thread-safe.
 */
@NullMarked
public final class ReloadingContext extends DelegatingSslContext {
  private final @Nullable ReloadingStore<KeyManager[]> keys;
  private final @Nullable ReloadingStore<TrustManager[]> trust;
  private final boolean insecure;

  private ReloadingContext(
      @Nullable ReloadingStore<KeyManager[]> keys,
      @Nullable ReloadingStore<TrustManager[]> trust,
      boolean insecure) {
    this.keys = keys;
    this.trust = trust;
    this.insecure = insecure;
  }

  /**
   * Returns a context that checks the stores for each new connection.
   *
   * @param keys {@code null} to present no certificate
   * @param trust {@code null} for the JVM's trust store
   * @param insecure whether every certificate is accepted
   */
  public static SSLContext of(
      @Nullable ReloadingStore<KeyManager[]> keys,
      @Nullable ReloadingStore<TrustManager[]> trust,
      boolean insecure) {
    ReloadingContext reloading = new ReloadingContext(keys, trust, insecure);
    return new SSLContext(reloading, reloading.current().getProvider(), "TLS") {};
  }

  @Override
  protected SSLContext current() {
    TrustManager[] trusted = trust == null ? null : trust.current();
    return CurrentSocketFactory.withoutSessions(
        "TLS",
        keys == null ? null : keys.current(),
        insecure ? new TrustManager[] {new TrustAll()} : trusted);
  }

  @Override
  protected SSLSocketFactory engineGetSocketFactory() {
    return new CurrentSocketFactory(this::current);
  }
}
