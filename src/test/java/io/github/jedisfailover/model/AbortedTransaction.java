package io.github.jedisfailover.model;

/** Stands for the null reply of {@code exec()}, which means that no command was applied. */
final class AbortedTransaction extends RuntimeException {
  private static final long serialVersionUID = 1;

  AbortedTransaction() {
    super("EXEC was aborted although no client writes the watched key");
  }
}
