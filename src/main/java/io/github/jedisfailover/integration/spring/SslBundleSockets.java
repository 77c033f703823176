package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.CurrentSocketFactory;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.NestedExceptionUtils;

/**
 * Makes new connections use the latest valid version of one of Boot's SSL bundles. They resume only
 * the TLS sessions of that version.
 */
@NullMarked
final class SslBundleSockets {
  private static final Logger log = LoggerFactory.getLogger(SslBundleSockets.class);

  private volatile Supplier<SSLContext> contexts;
  private final CurrentSocketFactory factory;

  private SslBundleSockets(Supplier<SSLContext> first) {
    contexts = first;
    factory = new CurrentSocketFactory(() -> contexts.get());
    factory.startResuming();
  }

  /**
   * Returns the bundle's socket factory, which receives updates if the bundle is in the registry.
   */
  static SSLSocketFactory of(SslBundle bundle, @Nullable SslBundles registry) {
    if (registry != null) {
      // Boot's connection details provide the bundle without its name.
      for (String name : registry.getBundleNames()) {
        if (bundle.equals(registry.getBundle(name))) {
          SslBundleSockets sockets = new SslBundleSockets(load(bundle));
          registry.addBundleUpdateHandler(name, updated -> sockets.update(name, updated));
          return sockets.factory;
        }
      }
    }
    return new SslBundleSockets(bundle::createSslContext).factory;
  }

  private static Supplier<SSLContext> load(SslBundle bundle) {
    KeyManager[] keys = bundle.getManagers().getKeyManagers();
    TrustManager[] trust = bundle.getManagers().getTrustManagers();
    Supplier<SSLContext> loaded =
        () -> CurrentSocketFactory.withoutSessions(bundle.getProtocol(), keys, trust);
    loaded.get(); // Rejects an unknown protocol before a connection needs it.
    return loaded;
  }

  private void update(String name, SslBundle bundle) {
    try {
      contexts = load(bundle);
      factory.startResuming();
      log.info("Reloaded SSL bundle '{}'. New connections use it", name);
    } catch (RuntimeException e) {
      log.warn(
          "SSL bundle '{}' cannot be loaded: {}. New connections still use the previous version",
          name,
          NestedExceptionUtils.getMostSpecificCause(e).getMessage());
    }
  }
}
