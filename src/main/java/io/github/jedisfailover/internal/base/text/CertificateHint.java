package io.github.jedisfailover.internal.base.text;

import org.jspecify.annotations.NullMarked;

/** The texts for a server that may have refused a TLS connection for lack of a certificate. */
@NullMarked
public final class CertificateHint {
  /** Follows the error text of the connection. */
  public static final String CAUSE =
      ", possibly because the client certificate is missing or was rejected";

  private CertificateHint() {}

  public static boolean isIn(String failure) {
    return failure.contains(CAUSE);
  }

  public static String advice(String setting) {
    return "Set "
        + setting
        + " to a client certificate that the server trusts, or look for another cause in the server's log.";
  }

  /** Returns the command line's advice if the failure has the hint, and otherwise the usual one. */
  public static String optionOr(String failure, String usual) {
    return isIn(failure) ? advice("--key-store") : usual;
  }
}
