package io.github.jedisfailover.internal.monitor.core.settings;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sentinel's settings of one master group; times in milliseconds.
 *
 * @param values numbers as {@code Long}, texts as {@code String}; without those that are as usual
 * @param renamed commands that the nodes of this group know under another name; keys in lower case,
 *     but for those of a config file, which keep its spelling and order
 */
public record MasterSettings(
    String name, Map<MasterOption, Object> values, Map<String, String> renamed) {
  public MasterSettings {
    Map<MasterOption, Object> set = new HashMap<>(values);
    set.entrySet().removeIf(e -> e.getValue().equals(e.getKey().defaultValue()));
    values = Map.copyOf(set);
    renamed = Collections.unmodifiableMap(new LinkedHashMap<>(renamed));
  }

  /** All but the quorum as usual. */
  public MasterSettings(String name, int quorum) {
    this(name, Map.of(MasterOption.QUORUM, (long) quorum), Map.of());
  }

  /** Nothing set but what every group needs. */
  public MasterSettings(
      String name,
      int quorum,
      long downAfterMillis,
      long failoverTimeoutMillis,
      int parallelSyncs) {
    this(
        name,
        Map.of(
            MasterOption.QUORUM,
            (long) quorum,
            MasterOption.DOWN_AFTER,
            downAfterMillis,
            MasterOption.FAILOVER_TIMEOUT,
            failoverTimeoutMillis,
            MasterOption.PARALLEL_SYNCS,
            (long) parallelSyncs),
        Map.of());
  }

  public int quorum() {
    return (int) number(MasterOption.QUORUM);
  }

  public long downAfterMillis() {
    return number(MasterOption.DOWN_AFTER);
  }

  /** Returns 0 if the setting is off. */
  public long unreachableAfterMillis() {
    return number(MasterOption.UNREACHABLE_AFTER);
  }

  /** Returns 0 if the setting is off. */
  public long hungAfterMillis() {
    return number(MasterOption.HUNG_AFTER);
  }

  /** How long a client's lease lasts with node election. A failover may have to wait that long. */
  public long leaseMillis() {
    return leaseMillis(downAfterMillis());
  }

  public static long leaseMillis(long downAfterMillis) {
    return Math.min(2_000, downAfterMillis / 2);
  }

  public long failoverTimeoutMillis() {
    return number(MasterOption.FAILOVER_TIMEOUT);
  }

  public int parallelSyncs() {
    return (int) number(MasterOption.PARALLEL_SYNCS);
  }

  /** 0: a master that loads its data is up. */
  public long rebootDownAfterMillis() {
    return number(MasterOption.REBOOT_DOWN_AFTER);
  }

  /** How many replicas confirm a write; 0 if nobody counts them. */
  public int copies() {
    return (int) number(MasterOption.COPIES);
  }

  /** Whether the operator has set {@code copies}, so that a voter applies no default. */
  public boolean hasChosenCopies() {
    return number(MasterOption.COPIES_CHOSEN) != 0;
  }

  public boolean promotesUncertain() {
    return number(MasterOption.PROMOTE_UNCERTAIN) != 0;
  }

  /** Whether {@code whenUncertain} is {@code strict}. */
  public boolean isStrict() {
    return number(MasterOption.STRICT) != 0;
  }

  /** How long a promotion waits for a master whose process has ended. */
  public long restartGraceMillis() {
    return number(MasterOption.RESTART_GRACE);
  }

  /** Whether {@code restartGrace} applies. An explicit {@code copies} above 0 disables it. */
  public boolean awaitsRestart() {
    return restartGraceMillis() > 0 && (copies() == 0 || !hasChosenCopies());
  }

  /** Whether the operator prefers to wait for a restarted master that loads its data. */
  public boolean awaitsLoading() {
    return restartGraceMillis() > 0 || number(MasterOption.REBOOT_PERIOD_CHOSEN) != 0;
  }

  /** For the master and its replicas. */
  public Login login() {
    return new Login(text(MasterOption.AUTH_USER), text(MasterOption.AUTH_PASS));
  }

  private long number(MasterOption option) {
    return (long) values.getOrDefault(option, option.defaultValue());
  }

  /** The value as Sentinel writes it; empty if there is none. */
  public String text(MasterOption option) {
    return values.getOrDefault(option, option.defaultValue()).toString();
  }

  public MasterSettings with(MasterOption option, long number) {
    return withValue(option, number);
  }

  /** An empty text ends what was set. */
  public MasterSettings with(MasterOption option, String text) {
    return withValue(option, text);
  }

  private MasterSettings withValue(MasterOption option, Object value) {
    Map<MasterOption, Object> next = new HashMap<>(values);
    next.put(option, value);
    return new MasterSettings(name, next, renamed);
  }

  /** The same name again ends a renaming. */
  public MasterSettings withRenamed(String command, String to) {
    Map<String, String> next = new TreeMap<>(renamed);
    next.remove(command.toLowerCase(Locale.ROOT));
    if (!command.equalsIgnoreCase(to)) {
      next.put(command.toLowerCase(Locale.ROOT), to);
    }
    return withRenamed(next);
  }

  public MasterSettings withRenamed(Map<String, String> all) {
    return new MasterSettings(name, values, all);
  }

  /** The name under which the nodes of this group know a command. */
  public String commandName(String command) {
    return renamed.getOrDefault(command.toLowerCase(Locale.ROOT), command);
  }

  /** Never shows the login. */
  @Override
  public String toString() {
    Map<MasterOption, Object> shown = new TreeMap<>(values);
    shown.keySet().removeIf(option -> option.kind() == MasterOption.Kind.LOGIN);
    return "MasterSettings[" + name + ", " + shown + ", " + renamed + "]";
  }
}
