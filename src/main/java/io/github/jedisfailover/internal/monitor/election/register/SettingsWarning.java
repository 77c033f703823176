package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Warns once if the leader's failover settings differ from this client's. */
@NullMarked
public final class SettingsWarning {
  /** A switchover by the command line leads for less time, and may know only {@code downAfter}. */
  static final long BRIEF_LEAD_MILLIS = 10_000;

  private final String group;
  private final Map<String, String> own;
  private Map<String, String> announced = Map.of();
  private long announcedSince;
  private boolean warned;

  public SettingsWarning(MasterSettings settings) {
    group = settings.name();
    own = AnnouncedSettings.of(settings);
  }

  /** Takes the settings of each heartbeat, and returns the warning when it is due. */
  public Optional<String> check(Map<String, String> leader, long now) {
    announcedSince = leader.equals(announced) ? announcedSince : now;
    announced = leader;
    if (warned || own.entrySet().containsAll(leader.entrySet())) {
      return Optional.empty();
    }
    Map<String, String> theirs = new TreeMap<>(leader);
    theirs.entrySet().removeAll(own.entrySet());
    if (!theirs.containsKey(AnnouncedSettings.DOWN_AFTER)
        && now - announcedSince < BRIEF_LEAD_MILLIS) {
      return Optional.empty();
    }
    warned = true;
    Map<String, String> ours = new TreeMap<>(own);
    ours.keySet().retainAll(theirs.keySet());
    return Optional.of(
        "The failover settings of this client (%s) differ from those of the leader of '%s' (%s). The settings of whichever client leads apply. Give all clients the same values"
            .formatted(AnnouncedSettings.text(ours), group, AnnouncedSettings.text(theirs)));
  }
}
