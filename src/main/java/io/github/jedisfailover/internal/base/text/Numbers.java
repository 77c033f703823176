package io.github.jedisfailover.internal.base.text;

import java.util.Optional;
import java.util.OptionalLong;

/** Reads numbers as Redis' {@code string2ll}: no sign but minus, no zeros in front, no blanks. */
public final class Numbers {
  private Numbers() {}

  public static OptionalLong parse(String text) {
    if (!text.matches("0|-?[1-9][0-9]{0,18}")) {
      return OptionalLong.empty();
    }
    try {
      return OptionalLong.of(Long.parseLong(text));
    } catch (NumberFormatException e) {
      return OptionalLong.empty(); // 19 digits may still exceed a long
    }
  }

  /** Empty also for a number out of this range; both ends belong to it. */
  public static Optional<Long> between(long least, long most, String text) {
    return parse(text).stream().filter(n -> n >= least && n <= most).boxed().findFirst();
  }
}
