package io.github.jedisfailover.internal.monitor.election.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeyspaceEventsWarningTest {
  private static final NodeAddress A = new NodeAddress("a", 6379);
  private static final NodeAddress B = new NodeAddress("b", 6379);
  private static final Map<NodeAddress, String> DIFFERENT = Map.of(A, "gxE", B, "");
  private static final Map<NodeAddress, String> EQUAL = Map.of(A, "gxE", B, "gxE");

  private final KeyspaceEventsWarning warning = new KeyspaceEventsWarning();
  private long now;

  private Optional<String> lasting(Map<NodeAddress, String> values) {
    assertThat(warning.check(values, now)).isEmpty();
    now += KeyspaceEventsWarning.DELAY_MILLIS;
    return warning.check(values, now);
  }

  @Test
  void theAdviceKeepsTheEventsOfEveryNode() {
    assertThat(lasting(Map.of(A, "gxE", B, "$xK")).orElseThrow())
        .contains("'gxE' on a:6379, '$xK' on b:6379", "'CONFIG SET notify-keyspace-events $EKgx'");
  }

  @Test
  void aBriefDifferenceIsNotReported() {
    assertThat(warning.check(DIFFERENT, now)).isEmpty();
    now += KeyspaceEventsWarning.DELAY_MILLIS - 1;
    assertThat(warning.check(DIFFERENT, now)).isEmpty();
    assertThat(lasting(EQUAL)).isEmpty();
  }

  @Test
  void aDifferenceIsReportedOnceEvenIfANodeReconnects() {
    assertThat(lasting(DIFFERENT)).isPresent();
    assertThat(lasting(DIFFERENT)).isEmpty();
    assertThat(lasting(Map.of(A, "gxE"))).isEmpty();
    assertThat(lasting(DIFFERENT)).isEmpty();
  }

  @Test
  void aCorrectionThatARestartUndoesIsReported() {
    assertThat(lasting(DIFFERENT)).isPresent();
    assertThat(lasting(EQUAL)).isEmpty();
    assertThat(lasting(DIFFERENT)).isPresent();
  }
}
