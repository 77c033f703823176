package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.internal.base.text.HomeDirectory;
import io.github.jedisfailover.internal.base.tls.ReloadingContext;
import io.github.jedisfailover.internal.base.tls.ReloadingStore;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.SslVerifyMode;

/** The key store and trust store of one use of TLS, as far as they were set by name. */
final class StoresDraft {
  private final String prefix;
  private Path trustStore;
  private Path keyStore;
  private Path keyFile;
  private String trustStorePassword;
  private String keyStorePassword;
  private SSLContext context;
  private List<Object> contextSettings;

  /**
   * @param prefix of the names
   */
  StoresDraft(String prefix) {
    this.prefix = prefix;
  }

  /**
   * The names with the prefix.
   *
   * @param keyStore what it is, for editors
   */
  static List<Setting> settings(
      String prefix, String keyStore, Function<Draft, StoresDraft> stores) {
    return List.of(
        Setting.of(
                prefix + "trustStore", String.class, (d, t) -> stores.apply(d).trustStore = file(t))
            .about(
                "Trusted certificates, as a PEM, PKCS12 or JKS file. The default is the JVM's trust store."),
        Setting.of(
                prefix + "trustStorePassword",
                String.class,
                (d, t) -> stores.apply(d).trustStorePassword = t.value())
            .secret()
            .about("Password of the trust store."),
        Setting.of(prefix + "keyStore", String.class, (d, t) -> stores.apply(d).keyStore = file(t))
            .about(keyStore),
        Setting.of(prefix + "keyFile", String.class, (d, t) -> stores.apply(d).keyFile = file(t))
            .about("PEM file with the private key, if the key store has only the certificate."),
        Setting.of(
                prefix + "keyStorePassword",
                String.class,
                (d, t) -> stores.apply(d).keyStorePassword = t.value())
            .secret()
            .about("Password of the key store, or of an encrypted PEM key."));
  }

  private static Path file(Text text) {
    File file = new File(HomeDirectory.expand(text.name(), text.value()));
    if (!file.isFile() || !file.canRead()) {
      throw text.wrong("a file that can be read");
    }
    return file.toPath();
  }

  boolean isSet() {
    return trustStore != null || keyStore != null;
  }

  /** Both stores need it. */
  void need(String needed, Object there) {
    Needs.check(needed, there, prefix + "trustStore", trustStore);
    Needs.check(needed, there, prefix + "keyStore", keyStore);
  }

  void needKeyStore(String by, Object given) {
    Needs.check(prefix + "keyStore", keyStore, by, given);
  }

  /** A password without its store is a mistake. */
  void check() {
    Needs.check(prefix + "keyStore", keyStore, prefix + "keyFile", keyFile);
    Needs.check(
        prefix + "trustStore", trustStore, prefix + "trustStorePassword", trustStorePassword);
    Needs.check(prefix + "keyStore", keyStore, prefix + "keyStorePassword", keyStorePassword);
  }

  /** Makes connections use these stores. */
  @SuppressWarnings("deprecation") // SslOptions would load the stores for every connection.
  void applyTo(DefaultJedisClientConfig.Builder config, SslVerifyMode mode) {
    SSLParameters parameters = new SSLParameters();
    parameters.setEndpointIdentificationAlgorithm(mode == SslVerifyMode.FULL ? "HTTPS" : "");
    config
        .sslOptions(null)
        .sslSocketFactory(context(mode == SslVerifyMode.INSECURE).getSocketFactory())
        .sslParameters(parameters);
  }

  /**
   * Returns a context that reloads the stores when they change. The default trust store is the
   * JVM's.
   *
   * @throws IllegalArgumentException if a store cannot be loaded
   */
  SSLContext context() {
    return context(false);
  }

  private SSLContext context(boolean insecure) {
    check();
    List<Object> settings =
        Arrays.asList(
            trustStore, trustStorePassword, keyStore, keyFile, keyStorePassword, insecure);
    if (!settings.equals(contextSettings)) {
      context =
          ReloadingContext.of(
              keyStore == null
                  ? null
                  : ReloadingStore.keys(prefix + "keyStore", keyStore, keyFile, keyStorePassword),
              trustStore == null || insecure
                  ? null
                  : ReloadingStore.trust(prefix + "trustStore", trustStore, trustStorePassword),
              insecure);
      contextSettings = settings;
    }
    return context;
  }
}
