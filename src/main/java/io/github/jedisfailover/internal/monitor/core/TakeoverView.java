package io.github.jedisfailover.internal.monitor.core;

import io.github.jedisfailover.internal.monitor.core.message.IdleConnection;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.HostSigns;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeView;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the master reachable in the topology while another client may be taking the lead of node
 * election, as for a switchover. That client closes this leader's command connections. If this
 * leader reported the master as lost, the clients would keep that topology until its successor has
 * examined the nodes.
 *
 * <p>A crash also closes the subscription, so the clients still learn of it at once. Failure
 * detection does not depend on this class.
 */
@NullMarked
final class TakeoverView {
  /** Even on a busy machine, a leader has reconnected or found the later term by then. */
  private static final long LIMIT_MILLIS = 2_000;

  private TakeoverView() {}

  /** Whether the master has closed only the command connection, and was reachable until then. */
  static boolean keepsReachable(CoreState s, Group g, WatchedNode master) {
    HostSigns host = master.link.host;
    return s.elected
        && host.wasClosed()
        && host.idle() == IdleConnection.OPEN
        && !host.refuses()
        && !host.rejects()
        && master.link.silence(s.now) < LIMIT_MILLIS
        && g.published.snapshot().master().filter(NodeView::reachable).isPresent();
  }
}
