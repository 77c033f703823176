package io.github.jedisfailover.comparison.sentinel;

import io.github.jedisfailover.comparison.sentinel.Comparison.Measure;
import io.github.jedisfailover.comparison.sentinel.Testbed.Side;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * Two kinds of monitors, of which the subject must do no worse than the reference.
 *
 * @param name the name of the report
 * @param fewestNodes the size to which smaller groups are extended, on both sides
 * @param exemptions the scenarios in which the manual documents that the subject does worse
 */
record Pairing(
    String name, Side subject, Side reference, int fewestNodes, Map<String, Exemption> exemptions) {
  static final Pairing VOTERS_AND_SENTINEL =
      new Pairing(
          "sentinel-comparison",
          Side.EMBEDDED,
          Side.SENTINEL,
          2,
          Map.of(
              "25",
              new Exemption(
                  EnumSet.of(Measure.OUTAGE, Measure.OPERATOR),
                  "with copies, no restarted server can prove that it has all acknowledged writes,"
                      + " so the monitors wait for settle")));

  static final Pairing ELECTION_AND_VOTERS =
      new Pairing(
          "election-comparison",
          Side.ELECTION,
          Side.EMBEDDED,
          3,
          Map.of(
              "8",
              new Exemption(
                  EnumSet.of(Measure.OUTAGE),
                  "if one of three nodes is down and the master restarts, no client can lead, so writes wait until that node returns")));

  /** The respects in which the subject may do worse, and the limit that causes it. */
  record Exemption(Set<Measure> measures, String reason) {}
}
