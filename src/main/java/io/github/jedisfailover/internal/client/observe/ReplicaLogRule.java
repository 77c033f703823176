package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What people are told of a group's replicas, and when; pure. A restart is one line, or none if it
 * was quick. While the master is away, or has just changed, they are without a link because of
 * that. Times are in milliseconds. Not thread-safe.
 */
@NullMarked
final class ReplicaLogRule {
  /** One that is gone for less is no news. */
  static final long BLINK = 1_000;

  /** One that is gone for longer is told of before it is back. */
  static final long AWAY = 3_000;

  /** The monitors mend a wrong role within this time, and most copies have arrived by then. */
  static final long WITHOUT_LINK = 15_000;

  private final Teller teller;
  private final Map<NodeAddress, Absence> absent = new HashMap<>();
  private TopologySnapshot seen = TopologySnapshot.UNKNOWN;
  private NodeAddress failed; // the last master that was replaced; its return is awaited
  private boolean begun;
  private long quietUntil;
  private long masterSeenAt;

  /** Writes the lines. */
  interface Teller {
    void lost(NodeView replica);

    /** Nobody has known it before. */
    void added(NodeAddress replica);

    /**
     * @param away for how long
     * @param replaced whether it was the master, and this counts from the failover; else from when
     *     it was missed
     */
    void back(NodeAddress replica, long away, boolean replaced);
  }

  /** Of one that serves no reads. */
  private static final class Absence {
    private final long since;
    private long countsFrom;
    private boolean told;
    private boolean excused; // it has another reason than the replica itself
    private boolean replaced; // as the master

    private Absence(long since, boolean excused) {
      this.since = since;
      this.excused = excused;
      this.countsFrom = since;
    }
  }

  ReplicaLogRule(Teller teller) {
    this.teller = teller;
  }

  /** What was known until now is told already. */
  void begin(long millis) {
    begun = true;
    excuse(millis); // the first looks at the nodes find one after the other
  }

  /** People were told that this one is gone, as a master. */
  void replaced(NodeAddress master, long millis) {
    failed = master;
    Absence absence = new Absence(millis, false);
    absence.told = true;
    absence.replaced = true;
    absent.put(master, absence);
  }

  /** They have to find the master, and are found themselves. */
  private void excuse(long millis) {
    quietUntil = millis + AWAY;
    for (Absence absence : absent.values()) {
      absence.countsFrom = millis;
      absence.excused = true;
    }
  }

  void changed(TopologySnapshot now, long millis) {
    TopologySnapshot before = seen;
    seen = now;
    boolean another = !addressOf(now).equals(addressOf(before));
    masterSeenAt = isThere(before) ? millis : masterSeenAt;
    if (another || isThere(now) && millis - masterSeenAt >= BLINK) {
      excuse(millis);
    }
    absent.keySet().removeIf(n -> !n.equals(failed) && !isReplica(now, n));
    for (NodeView replica : now.replicas()) {
      NodeAddress address = replica.address();
      if (!replica.fitForReads()) {
        absent.computeIfAbsent(address, a -> new Absence(millis, millis < quietUntil));
      } else if (absent.containsKey(address)) {
        isBack(address, absent.remove(address), millis);
      } else if (begun && millis >= quietUntil && !isReplica(before, address)) {
        teller.added(address);
      }
    }
  }

  private static Optional<NodeAddress> addressOf(TopologySnapshot snapshot) {
    return snapshot.master().map(NodeView::address);
  }

  private static boolean isThere(TopologySnapshot snapshot) {
    return snapshot.master().filter(NodeView::reachable).isPresent();
  }

  private static boolean isReplica(TopologySnapshot snapshot, NodeAddress node) {
    return snapshot.replicas().stream().anyMatch(r -> r.address().equals(node));
  }

  private void isBack(NodeAddress replica, Absence absence, long millis) {
    boolean noticed = !absence.excused && millis - absence.since >= BLINK;
    if (begun && (absence.told || noticed)) {
      teller.back(replica, millis - absence.since, absence.replaced);
    }
  }

  /** Tells what is due. */
  void look(long millis) {
    for (NodeView replica : seen.replicas()) {
      Absence absence = absent.get(replica.address());
      long patience = replica.reachable() ? WITHOUT_LINK : AWAY;
      if (begun && isDue(absence) && millis - absence.countsFrom >= patience) {
        absence.told = true;
        teller.lost(replica);
      }
    }
  }

  private boolean isDue(Absence absence) {
    return absence != null && !absence.told && isThere(seen);
  }

  /** Whether there will be something to tell without further news. */
  boolean isOpen() {
    return begun && seen.replicas().stream().anyMatch(r -> isDue(absent.get(r.address())));
  }
}
