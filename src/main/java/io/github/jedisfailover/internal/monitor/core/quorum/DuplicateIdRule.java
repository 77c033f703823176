package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.PeerNode;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;

/**
 * Several voters with one identity: one of them runs on a copy of the other's state, from a machine
 * image or a snapshot of a volume. A vote names who it is for by the identity, so it would count
 * for each of them, and one failover would have several leaders. Only the first of those that live
 * stands for election.
 */
@NullMarked
public final class DuplicateIdRule {
  private final CoreState s;

  public DuplicateIdRule(CoreState state) {
    this.s = state;
  }

  /** After a voter has told its identity. */
  void told(PeerNode peer) {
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
   * Whether no voter before this one in the configured list lives under our identity. Just after a
   * start those that have not told theirs yet may.
   */
  boolean mayStand() {
    boolean early = s.now - s.startedAt < Times.HELLO_DELAY_BOUND;
    return s.peers.values().stream()
        .limit(s.discovers ? 0 : s.configuredRank())
        .noneMatch(p -> p.link.up() && (p.id.equals(s.myId) || early && !p.idTold));
  }
}
