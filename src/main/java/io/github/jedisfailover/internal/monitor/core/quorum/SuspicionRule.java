package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.LinkHealth;
import io.github.jedisfailover.internal.monitor.core.state.Suspicion;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Takes the place of the quorum for a monitor that the nodes have elected. Such a monitor replaces
 * a master that may still accept writes only if both of these conditions hold:
 *
 * <ul>
 *   <li>It has stored its suspicion on the nodes, and the clients' leases have expired since.
 *   <li>If the master is unresponsive, no replica can reconnect to it. A replica reports its old
 *       link as up long after the master has hung, so that link proves nothing.
 * </ul>
 *
 * <p>The suspicion is stored before {@code downAfter} has passed, so it does not delay the
 * failover. The replicas reconnect only afterwards, because that can cost a full resynchronization.
 */
@NullMarked
public final class SuspicionRule {
  private static final Pattern REJECTION =
      Pattern.compile("max number of clients|WRONGPASS|NOAUTH");

  private final CoreState s;

  public SuspicionRule(CoreState state) {
    this.s = state;
  }

  /** Whether the master may be marked as objectively down. */
  static boolean permitsFailover(Group g) {
    WatchedNode m = g.master();
    boolean takesNoWrites =
        g.term().hasExited()
            || m.hasFreshInfo()
                && (g.hasUnacceptedMaster() || !m.reportsMaster())
                && !g.mayHaveTwoMasters();
    boolean unreachable =
        !g.term().isSilent()
            || replicas(g).stream().allMatch(r -> hasResult(g, r) && !r.info().linkUp());
    return takesNoWrites || g.promotionSeen() || g.suspicion.leasesExpired && unreachable;
  }

  /** Called after each input that concerns the group. */
  public void afterInput(Group g) {
    inheritSilence(g);
    long downAfter = g.settings.downAfterMillis();
    long lease = g.settings.leaseMillis();
    if (isRejected(g) && g.term().isSilent() && s.now - g.suspicion.reachedAt > downAfter) {
      keepMaster(g, "rejects this monitor's connections (" + g.master().link.lostBy() + ")");
    }
    if (!g.term().isSilent() || silence(g) <= downAfter || g.promotionSeen()) {
      g.suspicion.reconnects.clear();
    } else if (!g.term().hasExited()) {
      askReplicas(g, lease / 4);
    }
    boolean failed = g.master().sDown() && !g.term().isSilent() || g.mayHaveTwoMasters();
    store(g, !g.promotionSeen() && (g.failingOver() || failed || silence(g) >= downAfter - lease));
    if (g.suspicion.reachedAt == s.now && !g.failingOver()) {
      s.act(new CoreAction.YieldLeadership());
    }
  }

  /** How long neither this monitor nor a replica has heard from the master. */
  public long silence(Group g) {
    long own = isRejected(g) ? 0 : g.master().link.silence(s.now);
    return Math.min(own, s.now - g.suspicion.reachedAt);
  }

  /**
   * Continues the predecessor's count. The fault may have been in that monitor's network, so the
   * master has one lease to answer this one. A failover would have to wait that long anyway.
   */
  public void continueSilence(Group g, long millis) {
    long limit = g.settings.downAfterMillis() - g.settings.leaseMillis();
    g.master().link.silentSince(s.now - Math.min(millis, limit));
  }

  /** The master may have failed long before this monitor was elected. Its replicas know when. */
  private void inheritSilence(Group g) {
    LinkHealth link = g.master().link;
    if (link.isInherited() && !link.isExpected()) {
      CrashDetectionRule.lastLinkLoss(g).ifPresent(link::silentSince);
    }
  }

  private void askReplicas(Group g, long reconnectMillis) {
    for (WatchedNode r : replicas(g)) {
      Suspicion.Reconnect attempt = g.suspicion.reconnects.get(r);
      if (attempt == null || attempt.since < r.link.connectedAt()) {
        g.suspicion.reconnects.put(r, new Suspicion.Reconnect(s.now));
        s.act(new CoreAction.DropMasterLink(r.target));
      } else if (attempt.question == 0 && s.now - attempt.since >= reconnectMillis) {
        s.askInfo(r);
        attempt.question = r.asked();
      } else if (hasResult(g, r) && r.info().linkUp() && g.term().isSilent()) {
        keepMaster(g, "does not answer this monitor, but replica " + r.address() + " reaches it");
        return;
      }
    }
  }

  private void keepMaster(Group g, String reason) {
    s.logWarning(
        "Master %s %s. It is alive and is not replaced. Check the network, the credentials and maxclients"
            .formatted(g.master().address(), reason));
    g.suspicion.reachedAt = s.now;
  }

  /** The master may serve its existing connections, which a new leader does not have. */
  private static boolean isRejected(Group g) {
    return !g.master().link.up() && REJECTION.matcher(g.master().link.lostBy()).find();
  }

  /** The members that answer and are configured to replicate from the master. */
  static List<WatchedNode> replicas(Group g) {
    return g.replicas.values().stream()
        .filter(r -> r.member() && r.usable() && r.info() != null && !r.reportsMaster())
        .filter(r -> g.master().address().equals(r.reportedMaster()))
        .toList();
  }

  private static boolean hasResult(Group g, WatchedNode replica) {
    Suspicion.Reconnect attempt = g.suspicion.reconnects.get(replica);
    return attempt != null
        && attempt.question > 0
        && replica.process().answered() >= attempt.question;
  }

  /** The previous leader's suspicion stays until there is a sign that the master is alive. */
  private void store(Group g, boolean suspect) {
    Suspicion state = g.suspicion;
    boolean undecided = state.stored == null && !suspect && !g.master().link.answers();
    if (!undecided && !Boolean.valueOf(suspect).equals(state.stored)) {
      state.stored = suspect;
      state.leasesExpired = false;
      s.act(new CoreAction.Suspect(suspect));
    }
  }
}
