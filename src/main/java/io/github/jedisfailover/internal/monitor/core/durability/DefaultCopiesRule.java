package io.github.jedisfailover.internal.monitor.core.durability;

import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.DefaultCopies;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.SyncReplicaSet;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import org.jspecify.annotations.NullMarked;

/**
 * Applies the default {@code copies} on a voter while clients request it. A group without such
 * clients fails over by Sentinel's rules.
 *
 * <p>The value follows the replicas that may acknowledge writes, and not all known addresses. A
 * standalone monitor never forgets an address, so former ones would otherwise block all writes.
 */
@NullMarked
public final class DefaultCopiesRule {
  /** A request applies for this long. Clients repeat it several times within that time. */
  private static final long REQUEST_MILLIS = 60_000;

  private static final long ASK_MILLIS = 10_000;
  private static final long ASK_SOON_MILLIS = 1_000;

  private DefaultCopiesRule() {}

  /** Called with a client's request. It has no effect if an operator has set {@code copies}. */
  public static void request(CoreState s, Group g) {
    if (g.defaultCopies.isApplied() || g.settings.copies() == 0 && !g.settings.hasChosenCopies()) {
      g.defaultCopies.requestedAt = s.now;
      update(s, g);
    }
  }

  /**
   * Continues with the default after a restart, because the master may fail before a client's next
   * request. Only a voter with {@code copies} stores replicas that have caught up.
   */
  public static void restore(CoreState s, Group g, PersistentState.Nodes stored) {
    boolean unset = !s.elected && g.settings.copies() == 0 && !g.settings.hasChosenCopies();
    if (unset && !stored.level().isEmpty()) {
      g.settings = g.settings.with(MasterOption.COPIES, stored.levelCopies());
      g.defaultCopies.requestedAt = s.now;
      g.defaultCopies.appliedAt = s.now;
      g.defaultCopies.usable = true;
      // A standalone monitor has no file for the replicas that may have acknowledged writes.
      for (WatchedNode r : g.replicas.values()) {
        GroupRecord.Member member = g.record().members().get(r.address());
        if (member != null && stored.level().contains(member.runId())) {
          g.attachments().nodes.add(r.address());
        }
      }
    }
  }

  /** Called on each tick, and with each request. */
  public static void update(CoreState s, Group g) {
    DefaultCopies state = g.defaultCopies;
    if (!state.isRequested()) {
      return;
    }
    if (s.tilt || !g.isMasterInUse() || g.master().sDown() || !g.master().link.up()) {
      state.requestedAt = s.now; // Clients make no request while they have no master.
      joinOtherVoters(s, g);
    } else if (s.now - state.requestedAt > REQUEST_MILLIS) {
      state.requestedAt = Times.NEVER;
      apply(s, g, 0);
    } else {
      joinOtherVoters(s, g);
      apply(s, g, value(g));
      if (state.isApplied()) {
        removeReplicas(s, g);
        becomeUsable(s, g);
      }
    }
  }

  /** This voter may have started when the master or a replica was already down. */
  private static void joinOtherVoters(CoreState s, Group g) {
    boolean othersUseIt =
        !g.defaultCopies.isApplied()
            && knownNodes(g) >= 3
            && g.opinions.values().stream()
                .anyMatch(
                    o ->
                        o.copies != null
                            && s.now - o.copiesToldAt <= ASK_SOON_MILLIS
                            && !o.copies.caughtUp().isEmpty());
    if (othersUseIt) {
      apply(s, g, 1);
      g.defaultCopies.usable = true;
    }
  }

  /**
   * Two nodes get none, because either may be down. A replica raises the value once it has caught
   * up, and lowers it once it is removed.
   */
  private static int value(Group g) {
    if (!g.defaultCopies.isApplied()) {
      return (int) g.linkedReplicas().filter(r -> !isUncounted(g, r)).count() / 2;
    }
    SyncReplicaSet a = g.attachments();
    long caughtUp =
        g.replicas.values().stream()
            .filter(r -> a.nodes.contains(r.address()) && a.caughtUp.contains(r.runId()))
            .count();
    long copies = Math.min(a.nodes.size() / 2, Math.max(g.settings.copies(), caughtUp / 2));
    return knownNodes(g) < 3 ? 0 : (int) Math.max(1, copies);
  }

  /**
   * Whether the replica neither acknowledges writes nor is needed for a failover. That applies to
   * an additional one that the operator has excluded from promotions, such as one for reports.
   */
  public static boolean isUncounted(Group g, WatchedNode replica) {
    return g.defaultCopies.isRequested()
        && hasPriorityZero(replica)
        && !g.seeds.contains(replica.address())
        && g.replicas.values().stream().filter(r -> r.member() && !hasPriorityZero(r)).count() >= 2;
  }

  private static boolean hasPriorityZero(WatchedNode replica) {
    return replica.info() != null && !replica.reportsMaster() && replica.info().priority() == 0;
  }

  private static long knownNodes(Group g) {
    long members = g.replicas.values().stream().filter(WatchedNode::member).count();
    return Math.max(
        g.seeds.addresses().size(), 1 + Math.max(members, g.attachments().nodes.size()));
  }

  private static void apply(CoreState s, Group g, int copies) {
    if (copies == g.settings.copies()) {
      return;
    }
    DefaultCopies state = g.defaultCopies;
    if (copies == 0 || !state.isApplied()) {
      g.discardAttachments();
      // The other voters' reports are outdated, or will not be renewed.
      g.opinions.values().forEach(o -> o.copiesAskedAt = o.copiesToldAt = Times.NEVER);
      state.appliedAt = copies == 0 ? Times.NEVER : s.now;
      state.usable = false;
      s.askInfo(g.master());
    }
    // Until now, clients have waited for the previous number of replicas, and for one at least.
    SyncReplicaSet a = g.attachments();
    a.fewestCopies = Math.max(1, Math.min(g.provenCopies(), copies));
    a.raisedAt = Times.NEVER;
    g.settings = g.settings.with(MasterOption.COPIES, copies);
    s.persist();
  }

  /** A failover must not wait for a replica whose writes the other replicas have. */
  private static void removeReplicas(CoreState s, Group g) {
    SyncReplicaSet a = g.attachments();
    for (WatchedNode r : g.replicas.values()) {
      boolean leaves = r.sDown() || isUncounted(g, r) && !a.pending.containsKey(r.address());
      if (leaves && a.nodes.contains(r.address())) {
        a.beginRemoval(r.address());
      } else if (r.sDown() && a.removed.contains(r.address()) && a.caughtUp.remove(r.runId())) {
        s.persist(); // A restart would otherwise add the replica again.
      }
    }
  }

  /** A failover that relied on {@code copies} any earlier would find no replica to promote. */
  private static void becomeUsable(CoreState s, Group g) {
    if (!g.defaultCopies.usable
        && s.remembers
        && g.linkedReplicas().findAny().isPresent()
        && g.linkedReplicas().noneMatch(r -> CaughtUpRule.isAwaited(g, r) && !isUncounted(g, r))) {
      g.defaultCopies.usable = true;
      s.askInfo(g.master()); // Its reply lists the replicas that may acknowledge writes.
    }
  }

  /** Returns how often the other voters are queried for their {@code copies}. */
  static long askMillis(Group g) {
    boolean differs =
        g.defaultCopies.isApplied()
            && g.opinions.entrySet().stream()
                .anyMatch(
                    e ->
                        e.getKey().link.up()
                            && e.getValue().copies != null
                            && e.getValue().copies.copies() != g.settings.copies());
    return differs ? ASK_SOON_MILLIS : ASK_MILLIS;
  }

  /**
   * Describes why acknowledged writes may not survive a failover now; empty if they would. Voters
   * change the default at different times, so a difference between their values is no obstacle.
   */
  public static String obstacle(Group g) {
    if (!g.defaultCopies.isApplied()) {
      return SyncReplicaJoinRule.obstacle(g);
    }
    return g.countsCopies() ? "" : "the monitors do not apply the default 'copies' yet";
  }
}
