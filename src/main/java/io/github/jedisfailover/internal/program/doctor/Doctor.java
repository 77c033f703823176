package io.github.jedisfailover.internal.program.doctor;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Examines a deployment. */
public final class Doctor {
  private Doctor() {}

  /** The worst first; none if all is well. */
  public static List<Finding> examine(Facts facts) {
    return Stream.of(
            TopologyRules.of(facts),
            LinkRules.of(facts),
            VerdictRules.of(facts),
            DataRules.of(facts),
            DurabilityRules.of(facts),
            ServerRules.of(facts),
            HardeningRules.of(facts),
            MonitorRules.of(facts),
            MonitorAccessRules.of(facts),
            VotingRules.of(facts),
            VoterListRules.of(facts),
            ElectionRules.of(facts))
        .flatMap(s -> s)
        .map(
            f ->
                new Finding(
                    f.rule(),
                    f.where(),
                    facts.settle().complete(f.what()),
                    facts.settle().complete(f.mend())))
        .sorted(Comparator.comparing(Finding::rule))
        .toList();
  }

  /** Only what is wrong now. */
  public static List<Finding> acute(Facts facts) {
    return examine(facts).stream().filter(f -> f.rule().acute()).toList();
  }
}
