package io.github.jedisfailover.acceptance.election;

/**
 * One write of a {@link ChaosApplication}, and what its caller was told.
 *
 * @param turn numbers the writes of one thread, and is the element that {@code RPUSH} appends
 * @param beginNanos from {@link System#nanoTime()}, which all processes share on Linux
 * @param endNanos when the caller had the outcome
 * @param detail the reply or the exception
 */
record ChaosWrite(
    Command command,
    String key,
    long turn,
    long beginNanos,
    long endNanos,
    Outcome outcome,
    String detail) {
  /** {@code RPUSH} extends a list. {@code INCR} creates a key, and the others remove that key. */
  enum Command {
    RPUSH,
    INCR,
    DEL,
    PEXPIRE
  }

  /** {@code UNEXPECTED} is an exception that tells the caller nothing about the write. */
  enum Outcome {
    ACKNOWLEDGED,
    NOT_APPLIED,
    UNKNOWN,
    UNEXPECTED
  }

  static ChaosWrite parse(String line) {
    String[] words = line.split(" ", 7);
    return new ChaosWrite(
        Command.valueOf(words[0]),
        words[1],
        Long.parseLong(words[2]),
        Long.parseLong(words[3]),
        Long.parseLong(words[4]),
        Outcome.valueOf(words[5]),
        words[6]);
  }

  /** Returns the name of the JVM, with which each of its keys begins. */
  String client() {
    return key.substring(0, key.indexOf(':'));
  }

  /** Identifies the writes of one thread in one turn. */
  String turnId() {
    return key.substring(0, key.indexOf(':', key.indexOf(':') + 1)) + ":" + turn;
  }

  boolean isAcknowledged() {
    return outcome == Outcome.ACKNOWLEDGED;
  }

  @Override
  public String toString() {
    return String.join(
        " ",
        command.name(),
        key,
        Long.toString(turn),
        Long.toString(beginNanos),
        Long.toString(endNanos),
        outcome.name(),
        detail.replace('\n', ' '));
  }
}
