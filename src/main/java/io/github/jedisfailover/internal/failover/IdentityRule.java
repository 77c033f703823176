package io.github.jedisfailover.internal.failover;

import io.github.jedisfailover.topology.NodeAddress;

/**
 * Several voters with one identity: one of them runs on a copy of the other's state, from a machine
 * image or a snapshot of a volume. A vote names who it is for by the identity, so it would count
 * for each of them, and one failover would have several leaders. Only the first of those that live
 * stands for election.
 */
final class IdentityRule {
  private final CoreState s;

  IdentityRule(CoreState state) {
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
        "voters "
            + one
            + " and "
            + other.target.address()
            + " have the same identity "
            + other.id
            + ", one of them by a copy of the other's state directory: stop that one, delete"
            + " the directory, start it again");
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
