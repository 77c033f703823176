package io.github.jedisfailover.internal.monitor.core.durability;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.SyncReplicaSet;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when a failover may rely on a raised {@code copies}, with which it waits for fewer
 * replicas. Earlier writes have fewer acknowledgements, so they must first reach that many
 * replicas.
 */
@NullMarked
public final class RaisedCopiesRule {
  /**
   * The clients get this time to learn the new value. With node election, a client that has heard
   * nothing for half of it waits for every replica.
   */
  static final long CLIENTS_MILLIS = 10_000;

  private RaisedCopiesRule() {}

  /** Called with the {@code copies} of another monitor, whose clients may have used that value. */
  static void reported(CoreState s, Group g, int copies) {
    if (copies > 0 && copies < g.provenCopies()) {
      g.attachments().fewestCopies = copies;
      g.attachments().raisedAt = Times.NEVER;
      s.persist();
    }
  }

  /** Called after an INFO reply of any node. */
  public static void read(CoreState s, Group g) {
    int copies = g.settings.copies();
    if (g.provenCopies() == copies || s.tilt || !g.isMasterInUse()) {
      return;
    }
    SyncReplicaSet a = g.attachments();
    InfoReport.Data position = a.positionAtRaise;
    if (a.raisedAt == Times.NEVER || !SyncReplicaJoinRule.obstacle(g).isEmpty()) {
      a.raisedAt = s.now;
      a.positionAtRaise = null;
    } else if (position == null) {
      boolean afterClients = g.master().infoAt() - a.raisedAt >= CLIENTS_MILLIS;
      a.positionAtRaise = afterClients ? g.master().info().data() : null;
    } else if (CaughtUpRule.countCovering(g, position) >= copies) {
      a.fewestCopies = copies;
      s.persist();
    }
  }
}
