package io.github.jedisfailover.internal.client.execution.failure;

/** What a failed attempt says about the command. */
public enum Failure {
  /** No connection could be had: certainly not applied. */
  NOT_SENT("not-sent"),
  /** The node answered that it does not take the command now: certainly not applied. */
  REFUSED("refused"),
  /** Sent, no reply: applied or not. */
  UNKNOWN("unknown"),
  /** Any other reply or defect: the caller must see it. */
  FATAL("fatal");

  private final String label;

  Failure(String label) {
    this.label = label;
  }

  /**
   * Returns the reason of the following retry in the metrics.
   *
   * @param anyNode whether the call is a read that a replica may serve
   * @param mayApplyTwice whether the retry includes a write that may have been applied
   */
  public String retryReason(boolean anyNode, boolean mayApplyTwice) {
    if (this == UNKNOWN) {
      return mayApplyTwice ? "opted-in" : "read";
    }
    return anyNode ? "read" : label;
  }
}
