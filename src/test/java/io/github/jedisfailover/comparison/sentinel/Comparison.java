package io.github.jedisfailover.comparison.sentinel;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The outcomes of one scenario with both kinds of monitors, and the verdict on them. */
record Comparison(Pairing pairing, String scenarioId, Outcome subject, Outcome reference) {
  /**
   * Outages that differ by no more than this count as equal. The end of an outage depends on the
   * phases of up to three timers with a period of one second: the monitors' PING, their INFO, and
   * the servers' replication timer. Two runs of the same monitors can differ by that much.
   */
  static final Duration TOLERANCE = Duration.ofSeconds(3);

  /** A respect in which one outcome can be worse than another. */
  enum Measure {
    OUTAGE("outage"),
    LOST_WRITES("lost writes"),
    OPERATOR("operator");

    private final String title;

    Measure(String title) {
      this.title = title;
    }
  }

  /** Returns whether the subject did worse in a respect that is not documented. */
  boolean fails() {
    Set<Measure> worse = worse(subject, reference);
    exemption().ifPresent(exemption -> worse.removeAll(exemption.measures()));
    return !worse.isEmpty();
  }

  String verdict() {
    Set<Measure> worse = worse(subject, reference);
    if (fails()) {
      return "WORSE: " + titles(worse);
    }
    if (!worse.isEmpty()) {
      return "worse, as documented: " + exemption().orElseThrow().reason();
    }
    Set<Measure> better = worse(reference, subject);
    return better.isEmpty() ? "same" : "better: " + titles(better);
  }

  private Optional<Pairing.Exemption> exemption() {
    return Optional.ofNullable(pairing.exemptions().get(scenarioId));
  }

  private static Set<Measure> worse(Outcome one, Outcome other) {
    Set<Measure> measures = EnumSet.noneOf(Measure.class);
    boolean longer = one.outage().compareTo(other.outage().plus(TOLERANCE)) > 0;
    if (other.writable() && (longer || !one.writable())) {
      measures.add(Measure.OUTAGE);
    }
    if (one.lostWrites() > other.lostWrites()) {
      measures.add(Measure.LOST_WRITES);
    }
    if (one.needsOperator() && !other.needsOperator()) {
      measures.add(Measure.OPERATOR);
    }
    return measures;
  }

  private static String titles(Set<Measure> measures) {
    return measures.stream().map(measure -> measure.title).collect(Collectors.joining(", "));
  }
}
