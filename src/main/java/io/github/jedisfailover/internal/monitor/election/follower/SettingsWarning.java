package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.register.AnnouncedSettings;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Warns once if the leader's failover settings differ from this client's. */
@NullMarked
final class SettingsWarning {
  /** A switchover by the command line leads for less time, and may know only {@code downAfter}. */
  static final long BRIEF_LEAD_MILLIS = 10_000;

  private final Map<String, String> own;
  private Map<String, String> announced = Map.of();
  private long announcedSince;
  private boolean warned;

  SettingsWarning(MasterSettings settings) {
    own = AnnouncedSettings.of(settings);
  }

  /** Takes the settings of each heartbeat, and returns the warning when it is due. */
  Optional<String> check(Map<String, String> leader, long now) {
    announcedSince = leader.equals(announced) ? announcedSince : now;
    announced = leader;
    if (warned || leader.isEmpty() || leader.equals(own)) {
      return Optional.empty();
    }
    Map<String, String> theirs = withUnset(leader);
    Map<String, String> ours = withUnset(own);
    theirs.entrySet().removeAll(ours.entrySet());
    if (theirs.isEmpty()
        || !theirs.containsKey(AnnouncedSettings.DOWN_AFTER)
            && now - announcedSince < BRIEF_LEAD_MILLIS) {
      return Optional.empty();
    }
    warned = true;
    ours.keySet().retainAll(theirs.keySet());
    return Optional.of(
        "The failover settings of this client (%s) differ from those of the leader (%s). The settings of whichever client leads apply. Give all clients the same values"
            .formatted(AnnouncedSettings.text(ours), AnnouncedSettings.text(theirs)));
  }

  private static Map<String, String> withUnset(Map<String, String> settings) {
    Map<String, String> all = new TreeMap<>(settings);
    all.putIfAbsent(AnnouncedSettings.UNREACHABLE_AFTER, "unset");
    all.putIfAbsent(AnnouncedSettings.HUNG_AFTER, "unset");
    return all;
  }
}
