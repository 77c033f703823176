package io.github.jedisfailover.internal.monitor.core.settings;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Lists the options of a monitored master, in the order in which Sentinel writes and shows them.
 * {@code sentinel.conf}, {@code SENTINEL SET} and {@code SENTINEL MASTER} derive from this table. A
 * new option needs a constant here, an accessor in {@link MasterSettings}, and the rule that uses
 * it.
 */
@NullMarked
public enum MasterOption {
  /** In the file, the quorum is an argument of the {@code monitor} line. */
  QUORUM("quorum", Kind.COUNT, 0, Place.REPLY),
  /** The reply shows this option among the fields that all instances have. */
  DOWN_AFTER(
      "down-after-milliseconds", Kind.TIME, Period.DEFAULT_DOWN_AFTER.defaultMillis(), Place.FILE),
  FAILOVER_TIMEOUT(
      "failover-timeout", Kind.TIME, Period.DEFAULT_FAILOVER_TIMEOUT.defaultMillis(), Place.BOTH),
  PARALLEL_SYNCS("parallel-syncs", Kind.COUNT, 1, Place.BOTH),
  NOTIFICATION_SCRIPT("notification-script", Kind.SCRIPT, Place.BOTH),
  CLIENT_RECONFIG_SCRIPT("client-reconfig-script", Kind.SCRIPT, Place.BOTH),
  AUTH_PASS("auth-pass", Kind.LOGIN, Place.FILE),
  AUTH_USER("auth-user", Kind.LOGIN, Place.FILE),
  REBOOT_DOWN_AFTER("master-reboot-down-after-period", Kind.TIME_OR_OFF, 0, Place.FILE),
  RENAME_COMMAND("rename-command", Kind.RENAMING, Place.FILE),

  /** How many replicas must acknowledge a write; 0 if acknowledgements are not counted. */
  COPIES("copies", Kind.TIME_OR_OFF, 0, Place.NOWHERE),
  /** If 1, the operator has chosen {@link #COPIES}, even if it is 0. */
  COPIES_CHOSEN("copies-chosen", Kind.TIME_OR_OFF, 0, Place.NOWHERE),

  /** If 1, a replica is promoted even without proof that it has all acknowledged writes. */
  PROMOTE_UNCERTAIN("promote-uncertain", Kind.TIME_OR_OFF, 0, Place.NOWHERE),

  /** If 1, a group waits for an operator even if all nodes answer but none has that proof. */
  STRICT("strict", Kind.TIME_OR_OFF, 0, Place.NOWHERE),

  /** How long a promotion waits for a master whose process has exited. */
  RESTART_GRACE("restart-grace", Kind.TIME_OR_OFF, 0, Place.NOWHERE),

  /** If 1, the operator has chosen {@link #REBOOT_DOWN_AFTER}, even if it equals the default. */
  REBOOT_PERIOD_CHOSEN("reboot-period-chosen", Kind.TIME_OR_OFF, 0, Place.NOWHERE),

  /**
   * How long the master's kernel may be silent with node election; 0 if only {@code downAfter}
   * applies.
   */
  UNREACHABLE_AFTER("unreachable-after", Kind.TIME_OR_OFF, 0, Place.NOWHERE),
  /** How long the master may be silent with node election if a replica was in sync; 0 if off. */
  HUNG_AFTER("hung-after", Kind.TIME_OR_OFF, 0, Place.NOWHERE);

  /**
   * The type of an option's value and, for a number, the range that {@code SENTINEL SET} accepts.
   */
  public enum Kind {
    COUNT(1, Integer.MAX_VALUE),
    /** Milliseconds. */
    TIME(1, Long.MAX_VALUE / 16),
    /** Milliseconds; 0 switches the rule off. */
    TIME_OR_OFF(0, Long.MAX_VALUE / 16),
    /** The path of a program. */
    SCRIPT(0, 0),
    /** A part of {@link Login}. */
    LOGIN(0, 0),
    /** A command and its name on the nodes. No other kind has two values. */
    RENAMING(0, 0);

    public final long min;
    public final long max;

    Kind(long min, long max) {
      this.min = min;
      this.max = max;
    }
  }

  private enum Place {
    FILE,
    REPLY,
    BOTH,
    /** Only embedded monitors have the option. Sentinel does not know it. */
    NOWHERE
  }

  /** Valkey's prefix for the options that begin with {@code master-} in Redis. */
  private static final String VALKEY_PREFIX = "primary-";

  private final String wireName;
  private final Kind kind;
  private final Object defaultValue;
  private final Place place;

  MasterOption(String wireName, Kind kind, long defaultValue, Place place) {
    this.wireName = wireName;
    this.kind = kind;
    this.defaultValue = defaultValue;
    this.place = place;
  }

  /** Creates a string option, which is empty by default. */
  MasterOption(String wireName, Kind kind, Place place) {
    this.wireName = wireName;
    this.kind = kind;
    this.defaultValue = "";
    this.place = place;
  }

  /** Finds an option by its name, ignoring case as Sentinel does. */
  public static Optional<MasterOption> named(String name) {
    boolean valkey = name.regionMatches(true, 0, VALKEY_PREFIX, 0, VALKEY_PREFIX.length());
    String known = valkey ? "master-" + name.substring(VALKEY_PREFIX.length()) : name;
    return Arrays.stream(values())
        .filter(o -> o.place != Place.NOWHERE && o.wireName.equalsIgnoreCase(known))
        .findFirst();
  }

  public String wireName() {
    return wireName;
  }

  public Kind kind() {
    return kind;
  }

  /** How many values follow the name. */
  public int size() {
    return kind == Kind.RENAMING ? 2 : 1;
  }

  /** The value that applies if the option is not set. */
  Object defaultValue() {
    return defaultValue;
  }

  /** Whether {@code sentinel.conf} has lines with this name. */
  public boolean isInFile() {
    return place == Place.FILE || place == Place.BOTH;
  }

  /** Whether {@code SENTINEL MASTER} shows it among the fields of a master. */
  public boolean isInReply() {
    return place == Place.REPLY || place == Place.BOTH;
  }

  /** Sentinel's error message for a script that cannot be executed. */
  public String notExecutable() {
    String script = this == NOTIFICATION_SCRIPT ? "Notification" : "Client reconfiguration";
    return script + " script seems non existing or non executable";
  }
}
