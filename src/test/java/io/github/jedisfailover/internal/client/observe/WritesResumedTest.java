package io.github.jedisfailover.internal.client.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.EventDispatcher;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.TopologyHub;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.NodePools;
import io.github.jedisfailover.internal.client.pool.connection.CommandListener;
import io.github.jedisfailover.metrics.CallObserver;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testsupport.Configs;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The routes change before the snapshot does, so a write can succeed between the two. */
class WritesResumedTest {
  private static final NodeAddress OLD = new NodeAddress("127.0.0.1", 1);
  private static final NodeAddress NEW = new NodeAddress("127.0.0.1", 2);

  @Test
  void aWriteDuringTheChangeIsReportedWithTheNewEpoch() throws Exception {
    ResolvedConfig config = Configs.of(OLD, NEW);
    MonotonicClock clock = MonotonicClock.SYSTEM;
    CompletableFuture<Long> epoch = new CompletableFuture<>();
    try (DaemonThreads threads = new DaemonThreads("test");
        EventDispatcher events = new EventDispatcher("test", List.of());
        NodePools pools =
            new NodePools(
                config,
                config.clientConfig(),
                clock,
                FailoverMetrics.NONE,
                (node, count) -> {},
                CommandListener.NOBODY);
        Observation observation =
            new Observation(
                config,
                config.clientConfig(),
                threads,
                events,
                clock,
                FailoverMetrics.NONE,
                CallObserver.NONE,
                List.of());
        TopologyHub hub =
            new TopologyHub(
                (before, after) -> {
                  NodePool master = pools.apply(after).get(after.master().orElseThrow().address());
                  Thread caller =
                      threads.start(
                          "caller", () -> observation.calls().wrote(master, clock.nanos()));
                  await()
                      .until(() -> !caller.isAlive() || caller.getState() == Thread.State.WAITING);
                })) {
      observation.of(
          new Parts(
              () -> config,
              hub,
              null,
              pools,
              null,
              observation.calls(),
              null,
              () -> false,
              List::of,
              () -> "",
              List::of));
      events.addTap(
          event -> {
            if (event instanceof FailoverEvent.WritesResumed resumed) {
              epoch.complete(resumed.epoch());
            }
          });
      events.start(threads);
      pools.start(threads);

      hub.offer(snapshot(0, OLD));
      hub.offer(snapshot(1, NEW));

      assertThat(Waits.resultOf(epoch)).isOne();
    }
  }

  private static TopologySnapshot snapshot(long epoch, NodeAddress master) {
    return new TopologySnapshot(
        new TopologySnapshot.Version(epoch, epoch + 1), List.of(NodeView.master(master)));
  }
}
