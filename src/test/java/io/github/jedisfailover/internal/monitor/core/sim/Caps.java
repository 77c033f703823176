package io.github.jedisfailover.internal.monitor.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

/** Limits how often a simulation's exemptions occur, so that none hides a new fault. */
final class Caps {
  private Caps() {}

  /**
   * @param counts how many runs needed each exemption
   * @param caps how many of 1,000 runs may need it. An exemption without a cap fails
   */
  static <E> void check(Map<E, Long> counts, Map<E, Integer> caps, long runs) {
    counts.forEach(
        (exemption, count) -> {
          assertThat(caps).containsKey(exemption);
          double expected = caps.get(exemption) * runs / 1_000.0;
          // Few seeds vary more.
          long most = (long) (expected + 3 * Math.sqrt(expected) + 1);
          assertThat(count).as("%s in %d runs", exemption, runs).isLessThanOrEqualTo(most);
        });
  }
}
