package io.github.jedisfailover.internal.base.text;

import org.jspecify.annotations.NullMarked;

/**
 * Texts that one process sends and another one compares. The two may run different releases, so no
 * text may change, even if its wording is outdated. The same applies to the remarks that {@link
 * ReadinessFields} parses.
 */
@NullMarked
public final class ProtocolText {
  /**
   * A monitor's {@code copies-obstacle} until it has heard from a majority. A client then keeps the
   * monitor's previous guarantee.
   */
  public static final String COPIES_UNREPORTED = "most voters have not told yet what they count";

  /** Begins a Sentinel port's errors. A peer tells a port from a Redis Sentinel by these words. */
  public static final String SENTINEL_PORT = "ERR This Sentinel port";

  /** Begins the error of a monitor that does not monitor the group. */
  public static final String NO_SUCH_MASTER_PREFIX = "ERR No such master";

  /** The whole error, as Redis Sentinel words it. */
  public static final String NO_SUCH_MASTER = NO_SUCH_MASTER_PREFIX + " with that name";

  /** Begins the error of a monitor in TILT mode. A client then sends its switchover to another. */
  public static final String TILT = "TILT";

  /** Begins the error for a subcommand that a monitor lacks. A client then uses an older one. */
  public static final String UNKNOWN_SUBCOMMAND = "ERR unknown subcommand";

  /** Begins the error for an option that a monitor lacks. A client then omits the option. */
  public static final String WRONG_ARITY = "ERR wrong number";

  /** Begins the name of a client's connections to a monitor, whose lookups never wait. */
  public static final String OBSERVER_NAME = "observer";

  /** Names the connection on which a client subscribes to a monitor's events. */
  public static final String OBSERVER_EVENTS_NAME = OBSERVER_NAME + "-events";

  /** Begins the name of a monitor's or a port's connections, whose lookups never wait. */
  public static final String MONITOR_NAME_PREFIX = "sentinel-";

  /** Names the command line's connections, whose lookups never wait. */
  public static final String COMMAND_LINE_NAME = "jedis-failover-cli";

  private ProtocolText() {}
}
