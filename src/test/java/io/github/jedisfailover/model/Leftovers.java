package io.github.jedisfailover.model;

import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Checks that a client whose calls have all ended has no parked call and no borrowed connection.
 */
final class Leftovers {
  private static final Pattern PARKED = Pattern.compile("== Parked calls: (\\d+)");
  private static final Pattern USED = Pattern.compile("PoolFigures\\[.* used=(\\d+)");

  private Leftovers() {}

  static void check(Client client, Violations violations) {
    check(client.dump(), client.borrowed(), violations);
  }

  /** Checks a client that is not a pool of {@code Jedis} instances. */
  static void check(Supplier<String> dump, Violations violations) {
    check(dump, () -> borrowedIn(dump.get()), violations);
  }

  /** A background check can borrow a connection for a moment. */
  private static void check(Supplier<String> dump, LongSupplier borrowed, Violations violations) {
    if (!Waiting.until(() -> sum(PARKED, dump.get()) == 0)) {
      violations.add(Violation.Kind.CALL_STAYS_PARKED, dump.get());
    }
    if (!Waiting.until(() -> borrowed.getAsLong() == 0)) {
      violations.add(Violation.Kind.CONNECTION_LEAKED, dump.get());
    }
  }

  static long borrowedIn(String dump) {
    return sum(USED, dump);
  }

  /** Throws if the dump lacks the number, so that a new format cannot disable the check. */
  private static long sum(Pattern number, String dump) {
    return number
        .matcher(dump)
        .results()
        .mapToLong(match -> Long.parseLong(match.group(1)))
        .reduce(Long::sum)
        .orElseThrow(() -> new IllegalStateException("The dump lacks " + number + ": " + dump));
  }
}
