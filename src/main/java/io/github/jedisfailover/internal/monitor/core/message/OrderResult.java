package io.github.jedisfailover.internal.monitor.core.message;

/** What an operator is told. */
public sealed interface OrderResult {
  /** Begins the refusal of a command whose leader has resigned before it had a result. */
  String LOST_LEAD = "ABORTED this client has lost the lead, because ";

  /** {@code +OK}. */
  record Done() implements OrderResult {}

  record Count(long value) implements OrderResult {}

  /**
   * @param text the error with its code, as Sentinel words it
   */
  record Refused(String text) implements OrderResult {}
}
