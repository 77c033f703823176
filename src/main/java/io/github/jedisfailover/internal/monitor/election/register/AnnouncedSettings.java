package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The failover settings in a heartbeat, with the names and values of a client's properties. */
@NullMarked
public final class AnnouncedSettings {
  public static final String DOWN_AFTER = "downAfter";
  public static final String UNREACHABLE_AFTER = "unreachableAfter";
  public static final String HUNG_AFTER = "hungAfter";

  private static final String WHEN_UNCERTAIN = "whenUncertain";
  private static final String STRICT = "strict";
  private static final String WAIT = "wait";

  private static final Set<String> NAMES =
      of(new MasterSettings("", 1)
              .with(MasterOption.UNREACHABLE_AFTER, 1)
              .with(MasterOption.HUNG_AFTER, 1))
          .keySet();

  private AnnouncedSettings() {}

  /** Omits {@code copies}, because the leader applies the highest value of all clients. */
  public static Map<String, String> of(MasterSettings settings) {
    Map<String, String> values = new LinkedHashMap<>();
    values.put(DOWN_AFTER, time(settings.downAfterMillis()));
    if (settings.unreachableAfterMillis() > 0) {
      values.put(UNREACHABLE_AFTER, time(settings.unreachableAfterMillis()));
    }
    if (settings.hungAfterMillis() > 0) {
      values.put(HUNG_AFTER, time(settings.hungAfterMillis()));
    }
    values.put("failoverTimeout", time(settings.failoverTimeoutMillis()));
    values.put("parallelSyncs", Integer.toString(settings.parallelSyncs()));
    values.put("restartGrace", time(settings.restartGraceMillis()));
    values.put("masterRebootDownAfterPeriod", time(settings.rebootDownAfterMillis()));
    String waiting = settings.isStrict() ? STRICT : WAIT;
    values.put(WHEN_UNCERTAIN, settings.promotesUncertain() ? "promote" : waiting);
    return values;
  }

  public static String time(long millis) {
    return millis % 1_000 == 0 ? millis / 1_000 + "s" : millis + "ms";
  }

  public static String text(Map<String, String> values) {
    return values.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
  }

  /**
   * The text in a heartbeat. The command line of 0.10.0 rejects {@code whenUncertain=strict}, but
   * skips an unknown word, and its {@code wait} is strict.
   */
  static String encode(Map<String, String> values) {
    Map<String, String> known = new LinkedHashMap<>(values);
    return known.replace(WHEN_UNCERTAIN, STRICT, WAIT) ? text(known) + " " + STRICT : text(known);
  }

  /** Skips unknown settings, because the command line configures itself with the result. */
  static Map<String, String> parse(List<String> words) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String word : words) {
      String[] pair = word.split("=", 2);
      if (pair.length == 2 && NAMES.contains(pair[0])) {
        values.put(pair[0], pair[1]);
      }
    }
    if (words.contains(STRICT)) {
      values.put(WHEN_UNCERTAIN, STRICT);
    }
    return values;
  }
}
