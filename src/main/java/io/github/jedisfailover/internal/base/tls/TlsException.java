package io.github.jedisfailover.internal.base.tls;

/** TLS cannot be set up; the message names the option or file, and what it should be. */
public final class TlsException extends Exception {
  private static final long serialVersionUID = 1L;

  public TlsException(String message) {
    super(message);
  }

  public TlsException(String message, Exception cause) {
    super(message, cause);
  }
}
