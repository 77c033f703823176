package io.github.jedisfailover.internal.base.tls;

import io.github.jedisfailover.internal.base.runtime.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Parses key stores and trust stores. The content determines the format, and the file name does
 * not.
 */
@NullMarked
final class StoreFormats {
  private StoreFormats() {}

  static TrustManager[] trust(byte[] content, @Nullable String password)
      throws TlsException, IOException, GeneralSecurityException {
    KeyStore store = trustStore(content, password);
    for (String alias : Collections.list(store.aliases())) {
      if (store.getCertificate(alias) != null) {
        TrustManagerFactory factory =
            TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
      }
    }
    throw new TlsException(
        password == null
            ? "it has no certificate that can be read without a password. Set the store password"
            : "it has no certificate that is marked as trusted. Use the CA's PEM file instead");
  }

  private static KeyStore trustStore(byte[] content, @Nullable String password)
      throws TlsException, IOException, GeneralSecurityException {
    String text = text(content);
    if (text.contains(Pem.BEGIN)) {
      return Certificates.store(Certificates.read(text));
    }
    try {
      return Certificates.store(List.of(Certificates.decode(content)));
    } catch (CertificateException notDer) {
      return javaStore(content, password);
    }
  }

  /** Parses the content of a key store, which that of a separate key file may follow. */
  static KeyManager[] keys(List<byte[]> contents, @Nullable String password)
      throws TlsException, IOException, GeneralSecurityException {
    String text = text(contents.get(0));
    if (contents.size() > 1) {
      return pemKeys(Certificates.read(text), text(contents.get(1)), password);
    }
    if (text.contains(Pem.BEGIN)) {
      if (!text.contains("PRIVATE KEY-----")) {
        throw new TlsException(
            "it contains no private key. Set keyFile (--key-file on the command line)");
      }
      return pemKeys(Certificates.read(text), text, password);
    }
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(
        javaStore(contents.get(0), password), password == null ? null : password.toCharArray());
    return factory.getKeyManagers();
  }

  private static KeyManager[] pemKeys(
      List<X509Certificate> certificates, String keyText, @Nullable String password)
      throws TlsException {
    PrivateKey key = PrivateKeys.read(keyText, Optional.ofNullable(password));
    X509Certificate own =
        certificates.stream()
            .filter(c -> PrivateKeys.belong(key, c.getPublicKey()))
            .findFirst()
            .orElseThrow(() -> new TlsException("the private key does not match the certificate"));
    // TLS requires the key's certificate first, but files are concatenated in any order.
    return new KeyManager[] {
      new OneKey(key, Stream.concat(Stream.of(own), certificates.stream()).distinct().toList())
    };
  }

  private static String text(byte[] content) throws TlsException {
    if (content.length == 0) {
      throw new TlsException("the file is empty");
    }
    // A value that was copied from JSON or an environment variable has escaped line breaks.
    String text = SavedText.bytes(content).replace("\\r", "").replace("\\n", "\n");
    if (text.contains(Pem.BEGIN) && Pem.isTruncated(text)) {
      throw new TlsException("the file is incomplete, because a PEM block has no END line");
    }
    return text;
  }

  private static KeyStore javaStore(byte[] content, @Nullable String password)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(new ByteArrayInputStream(content), password == null ? null : password.toCharArray());
    return store;
  }
}
