package io.github.jedisfailover.internal.client.execution.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadlineTest {
  private static final FailoverConfig CONFIG =
      FailoverConfig.builder()
          .nodes(new NodeAddress("127.0.0.1", 6379))
          .callTimeout(Duration.ofMillis(500))
          .build();

  /** If any time remained after the timeout, a slow read would be sent again, to the master. */
  @ParameterizedTest(name = "{1} ms after {0} ns")
  @CsvSource({
    "0, 500",
    "1, 500",
    "999999, 500",
    "1000000, 499",
    "498500000, 2",
    "499999999, 1",
    "500000000, 1",
    "700000000, 1"
  })
  void anAttemptOfALimitedViewLastsUntilTheDeadline(long elapsedNanos, int millis) {
    assertThat(Deadline.replyMillis(CONFIG, true, elapsedNanos)).isEqualTo(millis);
  }
}
