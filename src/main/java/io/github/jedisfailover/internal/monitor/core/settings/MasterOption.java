package io.github.jedisfailover.internal.monitor.core.settings;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The options of a master, a row each, in the order in which Sentinel writes and shows them. {@code
 * sentinel.conf}, {@code SENTINEL SET} and {@code SENTINEL MASTER} derive from it: a new option
 * needs its row, a name in {@link MasterSettings}, and the rule that uses it.
 */
@NullMarked
public enum MasterOption {
  /** In the file a word of the line {@code monitor}. */
  QUORUM("quorum", Kind.COUNT, 0, Place.REPLY),
  /** In the reply among the fields of all instances. */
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

  /** Replicas that must have a write before it counts as confirmed; 0: nobody counts. */
  COPIES("copies", Kind.TIME_OR_OFF, 0, Place.NOWHERE),

  /** 1: too few proofs that a replica has all such writes do not prevent its promotion. */
  PROMOTE_UNCERTAIN("promote-uncertain", Kind.TIME_OR_OFF, 0, Place.NOWHERE),

  /** How long a promotion waits for a master whose process has ended. */
  RESTART_GRACE("restart-grace", Kind.TIME_OR_OFF, 0, Place.NOWHERE);

  /** What the values are; of numbers also the range that {@code SENTINEL SET} takes. */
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
    /** A command and what the nodes call it: the only two values. */
    RENAMING(0, 0);

    public final long least;
    public final long most;

    Kind(long least, long most) {
      this.least = least;
      this.most = most;
    }
  }

  private enum Place {
    FILE,
    REPLY,
    BOTH,
    /** Of applications alone: a Sentinel does not know it. */
    NOWHERE
  }

  /** How names begin that begin with {@code master-} in Redis. */
  private static final String VALKEYS_MASTER = "primary-";

  private final String wireName;
  private final Kind kind;
  private final Object usual;
  private final Place place;

  MasterOption(String wireName, Kind kind, long usual, Place place) {
    this.wireName = wireName;
    this.kind = kind;
    this.usual = usual;
    this.place = place;
  }

  /** A text, which is empty if nothing is set. */
  MasterOption(String wireName, Kind kind, Place place) {
    this.wireName = wireName;
    this.kind = kind;
    this.usual = "";
    this.place = place;
  }

  /** In any case of letters, as Sentinel. */
  public static Optional<MasterOption> named(String name) {
    boolean valkeys = name.regionMatches(true, 0, VALKEYS_MASTER, 0, VALKEYS_MASTER.length());
    String known = valkeys ? "master-" + name.substring(VALKEYS_MASTER.length()) : name;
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

  /** The value of a master for which none is set. */
  Object usual() {
    return usual;
  }

  /** Whether {@code sentinel.conf} has lines with this name. */
  public boolean isInFile() {
    return place == Place.FILE || place == Place.BOTH;
  }

  /** Whether {@code SENTINEL MASTER} shows it among the fields of a master. */
  public boolean isInReply() {
    return place == Place.REPLY || place == Place.BOTH;
  }

  /** Why a file is refused as this script, in Sentinel's words. */
  public String notExecutable() {
    String script = this == NOTIFICATION_SCRIPT ? "Notification" : "Client reconfiguration";
    return script + " script seems non existing or non executable";
  }
}
