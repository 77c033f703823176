package io.github.jedisfailover.testsupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedsTest {
  private static final Seeds SIMULATION = Seeds.simulation(20, 100);

  private static Seeds with(Seeds seeds, String options) {
    Properties properties = new Properties();
    for (String option : options.split(" ")) {
      properties.setProperty(option.split("=")[0], option.split("=")[1]);
    }
    return seeds.withOptions(properties);
  }

  @ParameterizedTest
  @CsvSource({
    "other=1, 1, 5",
    "seeds.tier=default, 1, 5",
    "seeds.tier=gate, 6, 25",
    "seeds.tier=full, 1, 100",
    "seeds.tier=full simulation.seeds=3, 1, 3",
    "seeds.tier=gate simulation.first=70 simulation.seeds=1, 70, 70",
    "seeds.start=900 seeds.seconds=0, 900, 900",
    "seeds.start=900 seeds.seconds=60 simulation.seeds=2, 900, 901"
  })
  void theOptionsSelectTheSeeds(String options, long first, long last) {
    Queue<Long> seeds = new ConcurrentLinkedQueue<>();
    with(SIMULATION, options).runInParallel(seeds::add);
    assertThat(seeds)
        .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(first, last).boxed().toList());
  }

  @Test
  void theGateSkipsOnlyTheInputsOfTheDefaultTier() {
    assertThat(with(Seeds.fuzz(50), "other=1").run(seed -> {})).hasToString("5 seeds from 0");
    assertThat(with(Seeds.fuzz(50), "seeds.tier=gate").run(seed -> {}))
        .hasToString("50 seeds from 5");
    assertThat(with(Seeds.slowFuzz(50), "seeds.tier=gate").run(seed -> {}))
        .hasToString("50 seeds from 0");
    assertThat(with(Seeds.chaos(3), "seeds.tier=gate").run(seed -> {}))
        .hasToString("3 seeds from 1");
  }

  @Test
  void aLongRunContinuesUntilItsTimeHasPassed() {
    assertThat(new Seeds.LongRun(7, Duration.ofDays(1)).seeds(1).limit(3))
        .containsExactly(7L, 8L, 9L);
    assertThat(new Seeds.LongRun(7, Duration.ZERO).seeds(2)).containsExactly(7L, 8L);
  }

  @Test
  void aFailureNamesItsSeedAndTheCommandThatReplaysIt() {
    IOException cause = new IOException("broken");
    Seeds.Check failsFromFour =
        seed -> {
          if (seed >= 4) {
            throw cause;
          }
        };
    assertThatThrownBy(() -> with(SIMULATION, "simulation.scene=x").runInParallel(failsFromFour))
        .isInstanceOf(AssertionError.class)
        .hasCause(cause)
        .hasMessage(
            "Seed 4 fails (failing seeds: [4, 5]). Replay with: mvn test"
                + " -Dtest='SeedsTest#aFailureNamesItsSeedAndTheCommandThatReplaysIt'"
                + " -Dsimulation.first=4 -Dsimulation.seeds=1 -Dsimulation.scene='x'\n"
                + "java.io.IOException: broken");
    assertThatThrownBy(() -> with(Seeds.chaos(9), "other=1").run(failsFromFour))
        .hasMessageStartingWith("Seed 4 fails. Replay")
        .hasMessageContaining("-Dchaos.first=4 -Drounds=1");
    assertThatThrownBy(() -> with(SIMULATION, "seeds.tier=gate").run(s -> {}).check(failsFromFour))
        .hasMessageContaining("-Dsimulation.first=6 -Dsimulation.seeds=20");
  }

  @Test
  void statisticsAreCheckedOnlyAfterEnoughSeeds() {
    List<Long> checked = new ArrayList<>();
    with(SIMULATION, "simulation.seeds=9").run(seed -> {}).checkFrom(10, checked::add);
    with(SIMULATION, "simulation.seeds=10").run(seed -> {}).checkFrom(10, checked::add);
    with(SIMULATION, "seeds.start=1 seeds.seconds=0").run(seed -> {}).checkFrom(1, checked::add);
    assertThat(checked).containsExactly(10L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "seeds.tier=long | seeds.tier must be default, gate or full, was 'long'",
        "simulation.seeds=0 | simulation.seeds must be a whole number of at least 1, was '0'",
        "simulation.first=x | simulation.first must be a whole number of at least 0, was 'x'",
        "seeds.start=1 | seeds.start and seeds.seconds must be set together",
        "seeds.start=-1 | seeds.start must be a whole number from 0 to 999999999, was '-1'"
      })
  void aBadValueIsRejected(String options, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> with(SIMULATION, options).run(seed -> {}))
        .withMessage(message);
  }
}
