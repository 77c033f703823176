package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;

/**
 * Detects monitors that share an ID because their state was copied, for example with a machine
 * image or a volume snapshot. A vote names its candidate by ID, so it would count for each of them
 * and one failover would have several leaders. Only the first of them that is running starts
 * elections.
 */
@NullMarked
public final class DuplicateIdRule {
  private final CoreState s;

  public DuplicateIdRule(CoreState state) {
    this.s = state;
  }

  /** Called after a monitor has reported its ID. */
  void onId(PeerNode peer) {
    if (peer.id.equals(s.myId)) {
      warn(s.me, peer);
    }
    s.peers.values().stream()
        .filter(p -> p != peer && p.id.equals(peer.id))
        .findFirst()
        .ifPresent(other -> warn(other.target.address(), peer));
  }

  private void warn(NodeAddress one, PeerNode other) {
    s.logWarning(
        "Monitors %s and %s have the same ID %s, because a state directory was copied. Stop the monitor that uses the copy, delete its state directory and restart it"
            .formatted(one, other.target.address(), other.id));
  }

  /**
   * Whether no running monitor earlier in the configured list has this monitor's ID. Just after
   * startup, a monitor that has not reported its ID yet is assumed to have it.
   */
  boolean mayStand() {
    boolean early = s.now - s.startedAt < Times.HELLO_DELAY_BOUND;
    return s.peers.values().stream()
        .limit(s.discovers ? 0 : s.configuredRank())
        .noneMatch(p -> p.link.up() && (p.id.equals(s.myId) || early && !p.idTold));
  }
}
