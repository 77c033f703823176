package io.github.jedisfailover.internal.program.cli.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class HealthLogTest {
  private final HealthLog health = new HealthLog();
  private final List<String> logged = new ArrayList<>();
  private long seconds;

  @Test
  void aLastingProblemIsLoggedOnceAMinuteAndABriefOneNever() {
    check(HealthStatus.DOWN, 1);
    check(HealthStatus.UP, 2);
    check(HealthStatus.DEGRADED, 1);
    check(HealthStatus.UP, 1);
    check(HealthStatus.DEGRADED, 70);
    check(HealthStatus.DOWN, 2);
    check(HealthStatus.UP, 100);

    assertThat(logged).containsExactly("1 UP", "6 DEGRADED", "66 DEGRADED", "75 DOWN", "77 UP");
  }

  private void check(HealthStatus status, int times) {
    HealthReport report =
        new HealthReport("c", "m", Instant.EPOCH, status, List.of(), 0, List.of(), List.of());
    for (int i = 0; i < times; i++, seconds++) {
      if (health.report(report, seconds * 1_000)) {
        logged.add(seconds + " " + status);
      }
    }
  }
}
