package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.runtime.EventDispatcher;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.core.message.MonitorCore;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;

/**
 * What one monitor is made from.
 *
 * @param owner in thread names, logs and events
 * @param events hears of all groups; stays open when the monitor closes
 */
record MonitorSetup(
    String owner,
    MonitorConfig config,
    EventDispatcher events,
    FailoverMetrics metrics,
    MonotonicClock clock,
    CoreFactory cores) {

  /** Makes the core; a seam for tests. */
  public interface CoreFactory {
    MonitorCore create(
        String myId,
        NodeAddress me,
        List<NodeAddress> voters,
        PersistentState stored,
        boolean remembers);
  }
}
