package io.github.jedisfailover.comparison.sentinel;

import java.time.Duration;
import java.util.Optional;

/**
 * The result of one scenario with one kind of monitors.
 *
 * @param outage the total time without acknowledged writes while the application was running
 * @param writable whether writes were acknowledged at the end; if not, the outage is a lower bound
 * @param lostWrites the number of acknowledged writes that the final master lacks
 * @param defect why an operator is needed, or empty if the group recovered by itself
 */
record Outcome(Duration outage, boolean writable, int lostWrites, Optional<String> defect) {
  boolean needsOperator() {
    return defect.isPresent();
  }
}
