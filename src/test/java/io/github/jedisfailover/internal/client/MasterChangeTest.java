package io.github.jedisfailover.internal.client;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.TopologyHub;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.internal.discovery.SwitchoverSource;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The client knows master A in epoch 4 when it requests a switchover. */
class MasterChangeTest {
  @Test
  void anotherMasterEndsTheWait() {
    assertThatCode(() -> switchOver(snapshot("b", 5))).doesNotThrowAnyException();
  }

  @Test
  void theSameMasterEndsTheWaitIfTheClientHadMissedAChange() {
    assertThatCode(() -> switchOver(snapshot("a", 6))).doesNotThrowAnyException();
  }

  @Test
  void aRenewedEpochDoesNotEndTheWait() {
    assertThatThrownBy(() -> switchOver(snapshot("a", 5))).hasMessageContaining("no new master");
  }

  /** The client counts as closed, so it throws where it would otherwise wait. */
  private static void switchOver(TopologySnapshot result) {
    try (TopologyHub hub = new TopologyHub((before, after) -> {})) {
      hub.offer(snapshot("a", 4));
      new MasterChange("orders", new Source(hub, result), hub, MonotonicClock.SYSTEM, () -> true)
          .switchover(Optional.empty());
    }
  }

  private static TopologySnapshot snapshot(String master, long epoch) {
    return new TopologySnapshot(
        new TopologySnapshot.Version(epoch, epoch),
        List.of(new NodeView(new NodeAddress(master, 6379), NodeRole.MASTER, true, true, false)));
  }

  private record Source(TopologyHub hub, TopologySnapshot result) implements SwitchoverSource {
    @Override
    public Optional<String> switchover(Optional<NodeAddress> to, Duration limit) {
      hub.offer(result);
      return Optional.empty();
    }

    @Override
    public Opinions opinions() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void start(Consumer<TopologySnapshot> sink) {}

    @Override
    public void hint(NodeAddress node) {}

    @Override
    public void close() {}
  }
}
