package io.github.jedisfailover.bench;

import java.util.Locale;

/** The requests of {@link InterfaceSpeed}. Each uses random keys, and checks its replies. */
enum Workload {
  /** One {@code GET}. */
  READ,
  /** One {@code SET}. */
  WRITE,
  /** A script sets a value, and increments a counter. */
  SCRIPT,
  /** A pipeline has eight {@code GET} and two {@code SET}. */
  PIPELINE,
  /** {@code MULTI} and {@code EXEC} enclose a {@code SET} and an {@code INCR}. */
  TRANSACTION,
  /** Four of five requests get a value from Spring's cache, and the others put one. */
  CACHE,
  /** Spring Session loads a session, changes its attribute, and saves it. */
  SESSION;

  static final int PIPELINED = 10;
  static final int ONE_WRITE_IN = 5;
  static final String SCRIPT_TEXT =
      "redis.call('SET', KEYS[1], ARGV[1]) return redis.call('INCR', KEYS[2])";

  static Workload named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT));
  }

  /** Returns whether it consists of plain commands, which every interface can send. */
  boolean hasCommands() {
    return this != CACHE && this != SESSION;
  }

  void check(boolean correct) {
    if (!correct) {
      throw new IllegalStateException("A request of " + this + " received a wrong reply");
    }
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
