package io.github.jedisfailover.internal.client.execution.failure;

/** No node could be connected to in one attempt; carried through Commons Pool, never shown. */
public final class NotConnectedException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient RuntimeException failure;

  public NotConnectedException(RuntimeException failure) {
    super(failure.getMessage(), failure, false, false);
    this.failure = failure;
  }

  public RuntimeException failure() {
    return failure;
  }
}
