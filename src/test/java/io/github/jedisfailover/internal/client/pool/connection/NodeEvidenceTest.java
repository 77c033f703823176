package io.github.jedisfailover.internal.client.pool.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import org.junit.jupiter.api.Test;

class NodeEvidenceTest {
  private final NodeEvidence node = new NodeEvidence(MonotonicClock.SYSTEM);
  private final long earlier = MonotonicClock.SYSTEM.nanos() - 1_000_000_000L;

  @Test
  void inputEndsAHangAndOverrulesALateProbe() {
    assertThat(node.isUnresponsive()).isFalse();
    node.probeUnanswered(earlier);
    assertThat(node.isUnresponsive()).isTrue();
    node.heard();
    assertThat(node.isUnresponsive()).isFalse();
    node.probeUnanswered(earlier + 1);
    assertThat(node.isUnresponsive()).isFalse();
  }

  @Test
  void onlyAServedCallEndsARefusal() {
    node.probeBegins();
    node.probeRefused();
    node.heard();
    assertThat(node.isUnresponsive()).isTrue();
    node.probeBegins();
    node.served();
    node.probeRefused();
    assertThat(node.isUnresponsive()).isFalse();
  }

  @Test
  void aLateReplyOfTheMasterDoesNotHideItsDemotion() {
    node.sawRole(false, earlier);
    node.sawRole(true, earlier + 1);
    assertThat(node.isDemoted()).isTrue();
    assertThat(node.wasMasterSince(earlier)).isFalse();
    node.sawRole(true, MonotonicClock.SYSTEM.nanos());
    assertThat(node.wasMasterSince(earlier)).isTrue();
  }
}
