package io.github.jedisfailover.internal.client.execution.marking;

import org.jspecify.annotations.NullMarked;

/**
 * Decides when a client may try to create a marker key on a server process. Pure and immutable.
 *
 * @param since when the first of the recent keys was created
 * @param created how many keys were created since then
 * @param until when the pause ends
 */
@NullMarked
record CreationPause(String runId, long since, int created, long until) {
  static final CreationPause NONE = new CreationPause("", 0, 0, 0);

  private static final long SECOND_NANOS = 1_000_000_000;

  /** Each denied attempt adds to the server's ACL log. */
  private static final long DENIED_NANOS = 10 * SECOND_NANOS;

  /** Writers wait for each new key, so a server that keeps evicting them would slow all writes. */
  private static final int MOST_PER_SECOND = 10;

  boolean holds(String process, long now) {
    return runId.equals(process) && now - until < 0;
  }

  CreationPause afterCreation(String process, long now) {
    if (!runId.equals(process) || now - since > SECOND_NANOS) {
      return new CreationPause(process, now, 1, now);
    }
    return new CreationPause(
        process, since, created + 1, created < MOST_PER_SECOND ? now : now + SECOND_NANOS);
  }

  /**
   * @param denied whether only an operator can remove the cause
   */
  static CreationPause afterFailure(String process, boolean denied, long now) {
    return new CreationPause(process, now, 0, now + (denied ? DENIED_NANOS : SECOND_NANOS));
  }
}
