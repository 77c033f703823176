package io.github.jedisfailover.internal.text;

import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One value out of what a stranger wrote; empty if it cannot be one. */
public final class Parsed {
  private static final Pattern DURATION = Pattern.compile("(\\d{1,15}) ?(ms|s|m|h)");

  /** What has no number of milliseconds fits nowhere. */
  private static final Duration LONGEST = Duration.ofMillis(Long.MAX_VALUE);

  private Parsed() {}

  public static Optional<NodeAddress> address(String host, String port) {
    if (port.isEmpty()) {
      return Optional.empty(); // absent INFO fields are common, and exceptions are expensive
    }
    try {
      return Optional.of(new NodeAddress(host, Integer.parseInt(port)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  public static OptionalLong number(String text) {
    if (text.isEmpty()) {
      return OptionalLong.empty(); // absent INFO fields are common, and exceptions are expensive
    }
    try {
      return OptionalLong.of(Long.parseLong(text.trim()));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  /**
   * {@code 500ms}, {@code 2s}, {@code 5m}, {@code 1h} or {@code PT2S}. A number alone is none:
   * whoever writes 5 may mean seconds.
   */
  public static Optional<Duration> duration(String text) {
    Matcher match = DURATION.matcher(text);
    try {
      Duration duration =
          match.matches() ? amount(match.group(1), match.group(2)) : Duration.parse(text);
      return duration.abs().compareTo(LONGEST) > 0 ? Optional.empty() : Optional.of(duration);
    } catch (DateTimeParseException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  private static Duration amount(String digits, String unit) {
    long amount = Long.parseLong(digits);
    return switch (unit) {
      case "ms" -> Duration.ofMillis(amount);
      case "s" -> Duration.ofSeconds(amount);
      case "m" -> Duration.ofMinutes(amount);
      default -> Duration.ofHours(amount);
    };
  }
}
