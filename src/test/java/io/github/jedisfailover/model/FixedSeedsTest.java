package io.github.jedisfailover.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.testsupport.Seeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A change to the order of the draws gives the fixed seeds other scenarios. */
class FixedSeedsTest {
  @ParameterizedTest
  @EnumSource
  void eachTierFailsOverUnderLoadWithTheSettingsOfTheReadme(Seeds.Tier tier) {
    assertThat(Stream.of(FixedSeeds.of(tier).split(",")).map(Long::valueOf).map(Scenario::draw))
        .anyMatch(scenario -> followsReadme(scenario.setup()) && scenario.chancesToRetry() > 0);
  }

  @ParameterizedTest
  @EnumSource
  void eachTierRunsMixedProgramsOnPoolObjectsWithTheSettingsOfTheReadme(Seeds.Tier tier) {
    assertThat(Stream.of(FixedSeeds.of(tier).split(",")).map(Long::valueOf).map(Scenario::draw))
        .filteredOn(scenario -> followsReadme(scenario.setup()))
        .filteredOn(scenario -> scenario.setup().client() == Setup.ClientType.AS_POOL)
        .flatMap(Scenario::phases)
        .filteredOn(phase -> phase.load() == Phase.Load.MIXED && !phase.whileIdle())
        .map(Phase::fault)
        .contains(Fault.SWITCHOVER, Fault.KILL_MASTER, Fault.FREEZE_UNTIL_FAILOVER);
  }

  @Test
  void theSeedForARetryFreezesTheMasterTwiceUnderSmallWrites() {
    Scenario scenario = Scenario.draw(FixedSeeds.LIKELY_RETRY);

    assertThat(scenario.setup()).matches(FixedSeedsTest::followsReadme);
    assertThat(scenario.chancesToRetry()).isEqualTo(2);
    assertThat(scenario.faults()).containsOnly(Fault.FREEZE_UNTIL_FAILOVER);
    assertThat(scenario.phases()).map(Phase::load).containsOnly(Phase.Load.SMALL_WRITES);
  }

  private static boolean followsReadme(Setup setup) {
    return setup.shared() == SharedConnections.ALL
        && setup.retryWrites()
        && setup.discovery() == Setup.Discovery.NODE_ELECTION
        && setup.unsetDurability()
        && setup.consistency() == Consistency.STRONG
        && setup.readFrom() == ReadFrom.REPLICA_PREFERRED
        && setup.cache().isEmpty();
  }
}
