package io.github.jedisfailover.acceptance.election;

/**
 * One write of a {@link ChaosApplication}, and what its caller was told.
 *
 * @param turn numbers the writes of one thread, and is the element that {@code RPUSH} appends
 * @param beginNanos from {@link System#nanoTime()}, which all processes share on Linux
 * @param detail the reply or the exception
 */
record ChaosWrite(
    Command command, String key, long turn, long beginNanos, Outcome outcome, String detail) {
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
    String[] words = line.split(" ", 6);
    return new ChaosWrite(
        Command.valueOf(words[0]),
        words[1],
        Long.parseLong(words[2]),
        Long.parseLong(words[3]),
        Outcome.valueOf(words[4]),
        words[5]);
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
        outcome.name(),
        detail.replace('\n', ' '));
  }
}
