package io.github.jedisfailover.internal.base.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Reads X.509 certificates. */
@NullMarked
public final class Certificates {
  private Certificates() {}

  /** Returns the certificates of a PEM text, of which there must be at least one. */
  public static List<X509Certificate> read(String pem) throws TlsException {
    List<X509Certificate> found = new ArrayList<>();
    try {
      for (Pem.Block block : Pem.blocks(pem)) {
        if (block.label().endsWith("CERTIFICATE")) {
          found.add(decode(block.content()));
        }
      }
    } catch (CertificateException | IllegalArgumentException e) {
      throw new TlsException("it is damaged: " + e.getMessage(), e);
    }
    if (found.isEmpty()) {
      throw new TlsException("the file contains no PEM certificate");
    }
    return found;
  }

  static X509Certificate decode(byte[] der) throws CertificateException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
  }

  /** Returns an in-memory trust store. */
  public static KeyStore store(List<X509Certificate> trusted)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (int i = 0; i < trusted.size(); i++) {
      store.setCertificateEntry("ca-" + i, trusted.get(i));
    }
    return store;
  }
}
