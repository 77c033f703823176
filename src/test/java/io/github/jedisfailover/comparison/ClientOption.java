package io.github.jedisfailover.comparison;

import java.time.Duration;
import java.util.Locale;

/**
 * One value of {@link SideBySide}'s {@code --client}, such as {@code jedis+sentinels@30}.
 *
 * @param detection {@code unreachableAfter} with node election, and otherwise {@code downAfter}
 */
record ClientOption(Subject subject, boolean withSentinels, Duration detection) {
  private static final String SENTINELS = "+sentinels";

  static ClientOption parse(String text) {
    String[] parts = text.split("@", 2);
    Subject subject = Subject.valueOf(parts[0].replace(SENTINELS, "").toUpperCase(Locale.ROOT));
    long byDefault = subject == Subject.README ? 3 : 1;
    return new ClientOption(
        subject,
        parts[0].endsWith(SENTINELS),
        Duration.ofSeconds(parts.length == 1 ? byDefault : Long.parseLong(parts[1])));
  }
}
