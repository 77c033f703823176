package io.github.jedisfailover.internal.client.execution.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.client.execution.consistency.WaitDecision;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitDecisionTest {
  @Test
  void anAbandonedWaitStaysAbandonedWhenTheMasterRespondsAgain() {
    Iterator<Boolean> masterResponds = List.of(true, false, true).iterator();
    WaitDecision decision = new WaitDecision(masterResponds::next);

    assertThat(decision.getAsBoolean()).isTrue();
    assertThat(decision.getAsBoolean()).isFalse();
    assertThat(decision.getAsBoolean()).isFalse();
  }
}
