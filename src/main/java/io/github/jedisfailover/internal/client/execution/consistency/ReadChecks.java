package io.github.jedisfailover.internal.client.execution.consistency;

import org.jspecify.annotations.NullMarked;

/**
 * Decides which checks travel in the packet of a read. Pure.
 *
 * <p>No check only tests whether the node responds. Redis replies after it has run all commands of
 * a packet, so the first byte of a quick read's reply shows that as early as a {@code PING} would.
 *
 * @param limitsSilence whether the read leaves a master that does not begin to reply in time
 */
@NullMarked
record ReadChecks(Check before, Check after, boolean limitsSilence) {
  static final ReadChecks NONE = new ReadChecks(Check.NONE, Check.NONE, false);
  static final ReadChecks REPLICA_OFFSET = new ReadChecks(Check.OFFSET, Check.NONE, false);

  enum Check {
    NONE,
    ROLE,
    OFFSET
  }

  /**
   * Returns the checks of a read at the master.
   *
   * @param monotonic whether the offset must cover everything that the read has seen
   * @param offset whether a query of the offset is due
   * @param role whether the node must show that it is still the master
   * @param mayLeave whether the read can continue without the master
   * @param slow whether the read itself can be the cause of a silence
   */
  static ReadChecks atMaster(
      boolean monotonic, boolean offset, boolean role, boolean mayLeave, boolean slow) {
    Check after = monotonic || offset && role ? Check.OFFSET : Check.NONE;
    Check unlessRole = offset && !monotonic ? Check.OFFSET : Check.NONE;
    Check before = role ? Check.ROLE : unlessRole;
    return new ReadChecks(before, after, !slow && (mayLeave || before != Check.NONE));
  }

  boolean asksOffset() {
    return before == Check.OFFSET || after == Check.OFFSET;
  }
}
