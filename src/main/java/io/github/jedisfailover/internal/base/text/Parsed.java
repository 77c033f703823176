package io.github.jedisfailover.internal.base.text;

import io.github.jedisfailover.topology.NodeAddress;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Parses addresses, numbers and durations from untrusted text. Invalid text gives an empty result.
 */
@NullMarked
public final class Parsed {
  private static final Pattern DURATION =
      Pattern.compile("(\\d{1,15}(?:\\.\\d{1,9})?) *(ns|us|ms|s|m|h|d)", Pattern.CASE_INSENSITIVE);

  /** A longer duration would overflow when it is converted to milliseconds. */
  private static final Duration LONGEST = Duration.ofMillis(Long.MAX_VALUE);

  private static final Pattern SIZE =
      Pattern.compile("(\\d{1,18}) *(?:([kmg])(?:i?b)?|b)?", Pattern.CASE_INSENSITIVE);

  private Parsed() {}

  /**
   * {@code 65536}, {@code 512KB}, {@code 64m} or {@code 2GiB}, in any case and in powers of 1,024.
   */
  public static OptionalLong bytes(String text) {
    Matcher match = SIZE.matcher(text);
    if (!match.matches()) {
      return OptionalLong.empty();
    }
    String unit = match.group(2);
    int shift = unit == null ? 0 : 10 * (1 + "kmg".indexOf(unit.toLowerCase(Locale.ROOT)));
    long number = Long.parseLong(match.group(1));
    return number > Long.MAX_VALUE >> shift
        ? OptionalLong.empty()
        : OptionalLong.of(number << shift);
  }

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
   * {@code 500ms}, {@code 1.5s}, {@code 5m}, {@code 1h} or {@code PT2S}, in any case. A number
   * other than 0 needs a unit: 5 may mean seconds or milliseconds.
   */
  public static Optional<Duration> duration(String text) {
    if (text.equals("0")) {
      return Optional.of(Duration.ZERO);
    }
    Matcher match = DURATION.matcher(text);
    try {
      Duration duration =
          match.matches() ? amount(match.group(1), match.group(2)) : Duration.parse(text);
      return duration.abs().compareTo(LONGEST) > 0 ? Optional.empty() : Optional.of(duration);
    } catch (DateTimeParseException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  private static Duration amount(String number, String unit) {
    Duration one =
        switch (unit.toLowerCase(Locale.ROOT)) {
          case "ns" -> Duration.ofNanos(1);
          case "us" -> Duration.ofNanos(1_000);
          case "ms" -> Duration.ofMillis(1);
          case "s" -> Duration.ofSeconds(1);
          case "m" -> Duration.ofMinutes(1);
          case "h" -> Duration.ofHours(1);
          default -> Duration.ofDays(1);
        };
    BigDecimal amount = new BigDecimal(number);
    BigDecimal fraction = amount.remainder(BigDecimal.ONE);
    return one.multipliedBy(amount.longValue())
        .plusNanos(fraction.multiply(BigDecimal.valueOf(one.toNanos())).longValue());
  }
}
