package io.github.jedisfailover.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the result of the {@link SimulationsProcess} that the build has started. If there is none,
 * as with {@code -Dit.test}, this test runs it.
 */
@Tag("alone") // It is the last test of the build, so that the simulations run beside all others.
class SimulationsIT {
  private static final String STARTED_IN = System.getProperty("build.simulations");

  @Test
  void allSimulationsPass(@TempDir Path scratch) throws IOException, InterruptedException {
    SimulationsProcess process =
        new SimulationsProcess(STARTED_IN == null ? scratch : Path.of(STARTED_IN));
    if (STARTED_IN == null) {
      process.run();
    }

    String status = process.awaitStatus();

    String printed = process.output();
    assertThat(status).withFailMessage("Exit status %s:%n%s", status, printed).isEqualTo("0");
    assertThat(SimulationsProcess.simulations()).isNotEmpty().allMatch(printed::contains);
    System.out.print(printed);
  }
}
