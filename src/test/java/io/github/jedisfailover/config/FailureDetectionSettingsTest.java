package io.github.jedisfailover.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailureDetectionSettingsTest {
  private static final Duration SHORTEST = Duration.ofSeconds(3);

  @Test
  void unreachableAfterAcceptsItsShortestValueAndCanBeTurnedOff() {
    MonitorConfig.Builder builder = MonitorConfig.builder();

    assertThat(builder.withoutUnreachableAfter().build().unreachableAfter()).isEmpty();
    assertThat(builder.unreachableAfter(SHORTEST).build().unreachableAfter()).contains(SHORTEST);
  }

  @ParameterizedTest
  @ValueSource(strings = {"monitors=127.0.0.1:2", "sentinels=127.0.0.1:2", "staticNodes=true"})
  void unreachableAfterRequiresNodeElection(String mode) {
    RedisFailoverClient.Builder builder =
        RedisFailoverClient.builder()
            .uri("redis+failover://127.0.0.1:1?" + mode)
            .unreachableAfter(SHORTEST);

    assertThatIllegalArgumentException()
        .isThrownBy(builder::build)
        .withMessageStartingWith(
            "unreachableAfter must not be set unless election is nodes, because");
  }

  @Test
  void theClientsBuildersCheckTheRanges() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RedisFailoverClient.builder().unreachableAfter(SHORTEST.minusMillis(1)))
        .withMessageContainingAll("unreachableAfter must be at least 3 s", "leases", "2999 ms");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RedisFailover.builder().downAfter(Duration.ofMillis(99)))
        .withMessageContainingAll("downAfter must be", "99 ms");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JedisFailoverPool.builder().copies(11))
        .withMessageContainingAll("copies must be", "11");
  }
}
