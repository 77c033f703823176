package io.github.jedisfailover.internal.monitor.core.failover;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.FailoverAttempt.Trigger;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Handover;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;

/**
 * A manual failover of a healthy master loses nothing: its writes wait until the replica has all of
 * them, and it is a replica itself before anybody is told. Its clients are not killed while their
 * writes wait, since they could not know that those were never run; they are refused instead.
 *
 * <p>A write that waits was read by the server and not run. When the pause ends it is looked at
 * anew, and a replica answers {@code READONLY}, which says so. A script is refused by its own first
 * write, which looks like an error out of its middle; a {@code PUBLISH} reaches the subscribers of
 * the old master alone.
 *
 * <p>What is left: a leader that dies after the promotion leaves a paused master, and another one
 * that nobody was told of and the others turn back. One that dies right after the demotion leaves
 * nobody who takes writes until the others call the old master down by its role. A master that
 * fails in these milliseconds is replaced as in any failover, with what that can lose.
 *
 * <p><b>Why</b> not the server's own {@code FAILOVER TO}: no epoch would stand for the new master,
 * so that Sentinels, and monitors that hear of it late, turn it back; one that was given up looks
 * like one that is about to end; its time-out does not bound the pause alone; and users written for
 * Sentinel have no right to it. Here INFO confirms each step, and each can be undone up to the
 * demotion.
 */
public final class HandoverRule {
  /** How long after the start of the pause the replicas other than the target are awaited. */
  private static final long OTHERS_WAIT_MILLIS = 100;

  private final CoreState s;

  public HandoverRule(CoreState state) {
    this.s = state;
  }

  /** Begins, unless the master is in trouble: then the usual rules apply. */
  boolean begin(Group g) {
    if (!g.failover().isForced() || !s.departures.handover() || inTrouble(g)) {
      return false;
    }
    long millis = Math.min(Times.LONGEST_PAUSE, g.settings.downAfterMillis() * 3 / 4);
    g.failover().pause(new Handover(g.master().target, s.now, millis));
    s.act(new CoreAction.PauseWrites(g.master().target, millis));
    return true;
  }

  public void paused(Group g, CoreInput.WritesPaused in) {
    if (g.failover().handover() != null && g.failover().handover().master.equals(in.target())) {
      g.failover().handover().paused(in.refusal());
      if (!in.refusal().isEmpty() && mayContinueUnpaused(g)) {
        String text =
            in.target().address() + " rejected CLIENT PAUSE for the switchover: " + in.refusal();
        s.logWarning(g, text);
      }
    }
  }

  /** Whether a rejected pause is only logged. Otherwise it is the cause of an abort. */
  boolean mayContinueUnpaused(Group g) {
    return g.failover().trigger == Trigger.COMMAND && !g.countsCopies();
  }

  /**
   * Polls the replicas, and returns whether the target has all writes. With {@code copies}, it also
   * waits briefly for the other replicas. If the new master fails at once, a failover can rely only
   * on those that were seen with all writes.
   */
  boolean caughtUp(Group g) {
    Handover h = g.failover().handover();
    long since = g.failover().phaseSince();
    long othersUntil = since + Math.min(OTHERS_WAIT_MILLIS, (h.orderUntil - since) / 2);
    WatchedNode next = g.failover().promoted();
    List<WatchedNode> behind =
        g.replicas.values().stream()
            .filter(
                r -> r == next || g.countsCopies() && r.usable() && r.follows(h.master.address()))
            .filter(r -> !h.caughtUp(r))
            .toList();
    if (h.offset != NEVER) {
      behind.stream().filter(r -> s.now - r.infoAskedAt() >= Times.TICK).forEach(s::askInfo);
    }
    return h.caughtUp(next) && (behind.isEmpty() || s.now >= othersUntil);
  }

  /** Whether an order to lead could still be undone, and must be, since the pause is over. */
  boolean tooLate(Group g) {
    Handover h = g.failover().handover();
    return h != null && s.now > h.pausedUntil && !inTrouble(g);
  }

  /** It answers, and goes on as a master: its own word, after it was asked to step down. */
  boolean stays(Group g) {
    return tooLate(g) && g.failover().handover().stays;
  }

  /** It can be waited for no longer, and may go on to have writes confirmed. */
  boolean isLost(Group g) {
    boolean failed = g.master().sDown() || s.now > g.failover().handover().pausedUntil;
    return g.countsCopies() && failed && !g.failover().handover().steppedDown;
  }

  boolean inTrouble(Group g) {
    return !g.master().usable();
  }

  /**
   * Nobody was told of it, and the old master never stopped to be one. Who has found out all the
   * same must leave.
   */
  void takeBack(Group g) {
    Target.Redis promoted = g.failover().promoted().target;
    s.act(
        g.countsCopies()
            ? new CoreAction.Follow(promoted, CoreAction.Detach.NOBODY) // until the voters agree
            : new CoreAction.MakeReplicaOf(promoted, s.names.shown(g.master().address()), true));
  }

  /**
   * Asks the old master to step down; {@code true} once it has, or cannot be waited for any more: a
   * master that fails here is replaced as in any failover. Not where copies are counted: other
   * replicas may go on to confirm its writes.
   */
  boolean steppedDown(Group g) {
    Handover h = g.failover().handover();
    boolean failed = g.master().sDown() || s.now > h.pausedUntil;
    boolean leased = s.elected && !g.suspicion.leasesExpired && !g.term().isGone();
    if (h.steppedDown) {
      g.dismissals.put(h.master.address(), s.now + Times.DISMISSAL);
      return true;
    }
    if (failed && !g.countsCopies() && !leased) {
      return true;
    }
    // Another server may have received the address while the step-down was awaited.
    boolean foreign =
        g.seeds.hasLeft(h.master.address())
            && (!g.master().isKnownProcess() || g.hasForeignMaster());
    if (g.master().link.up()
        && !foreign
        && s.now - h.stepDownAskedAt >= Times.INFO_PERIOD_AWAITED) {
      h.stepDownAskedAt = s.now;
      NodeAddress next = s.names.shown(g.failover().promoted().address());
      s.act(new CoreAction.StepDown(h.master, g.countsCopies() ? CoreAction.Detach.NOBODY : next));
    }
    return false;
  }

  /**
   * With {@code copies}, the former master has stepped down detached. It may replicate as soon as
   * the new epoch has begun. If it missed that epoch, it would need a full resynchronization.
   */
  void reattachFormerMaster(Group g) {
    Handover h = g.failover().handover();
    if (h != null && h.steppedDown && g.countsCopies() && g.failover().isChosenProcessConnected()) {
      s.act(new CoreAction.Follow(h.master, s.names.shown(g.currentMaster())));
    }
  }

  /**
   * Repeats the disconnection if the other replicas took longer than the first one, for clients
   * that learn of the new master only from {@code +switch-master}.
   */
  void planDismissal(Group g) {
    if (g.failover().handover() != null && g.failover().handover().steppedDown) {
      g.dismissals.putIfAbsent(g.failover().handover().master.address(), s.now + Times.DISMISSAL);
    }
  }

  public void dismissIfDue(Group g) {
    g.dismissals.entrySet().removeIf(e -> s.now >= e.getValue() && dismiss(g.node(e.getKey())));
  }

  /** Returns whether nothing is left to do. */
  private boolean dismiss(WatchedNode old) {
    if (old != null && !old.link.up()) {
      return false;
    }
    if (old != null) {
      s.act(
          old.reportsMaster()
              ? new CoreAction.TakeWrites(old.target) // it leads again, and its clients are right
              : new CoreAction.DismissClients(old.target));
    }
    return true;
  }
}
