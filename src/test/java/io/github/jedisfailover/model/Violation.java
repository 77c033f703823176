package io.github.jedisfailover.model;

/** A broken guarantee, with the steps that show it. */
record Violation(Kind kind, String detail) {

  /** The guarantee that was broken. */
  enum Kind {
    APPLIED_TWICE,
    /** A command took effect although its exception or error reply reported that it had not. */
    APPLIED_DESPITE_REFUSAL,
    /** A write was reported as not applied while the master could still apply it. */
    SENT_WRITE_REFUSED,
    ACKNOWLEDGED_WRITE_LOST,
    MESSAGE_LOST,
    STALE_READ,
    SLOW_READ_RETRIED,
    EXPENSIVE_READ_AT_MASTER,
    /** A reply cannot belong to the command that received it. */
    FOREIGN_REPLY,
    UNDOCUMENTED_EXCEPTION,
    /** A call failed although nothing happened that may fail it. */
    NEEDLESS_FAILURE,
    DEADLINE_MISSED,
    INTERRUPT_LOST,
    /** An interrupt closed other connections than that of its call. */
    CONNECTIONS_DISCARDED,
    CONNECTION_LEAKED,
    /** The client counts a call as parked although all calls have ended. */
    CALL_STAYS_PARKED,
    /** An interrupt changed which nodes serve the reads of another thread. */
    READS_MOVED,
    DIFFERS_FROM_JEDIS,
    /** The cache had no hit during the load, so the scenario proves nothing about it. */
    CACHE_UNUSED,
    /** A trial did not reach the state that it is meant to check. */
    STATE_NOT_REACHED,
    /** The client did not recover after a fault, or a call never returned. */
    NO_PROGRESS,
    /** The scenario could not be completed, for example because the monitors did not fail over. */
    ABORTED
  }

  /** Reads what {@link #toLine} wrote. */
  static Violation fromLine(String line) {
    String[] parts = line.split(" ", 2);
    return new Violation(Kind.valueOf(parts[0]), parts[1].replace('\f', '\n'));
  }

  String toLine() {
    return kind + " " + detail.replace("\r", "").replace('\n', '\f');
  }

  @Override
  public String toString() {
    return kind + ": " + detail;
  }
}
