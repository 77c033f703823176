package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.JudgedErrors;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.register.AnnouncedSettings;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Sends the leader's heartbeats. A new core knows nothing about the nodes at first, so its topology
 * is withheld until it has examined them. A change of the leader is then invisible to the clients.
 */
@NullMarked
final class Announcer {
  private static final long EXAMINE_MILLIS = 1_000;
  private static final long ORDER_MILLIS = 3_000;

  private final Context context;

  private final Consumer<Heartbeat> own;
  private final Supplier<Map<NodeAddress, JudgedErrors>> judged;
  private final Map<String, String> settings;
  private final Set<NodeAddress> unexamined = new HashSet<>();
  private CoreAction.@Nullable PublishTopology topology;
  private Readiness readiness = Readiness.FULL;
  private boolean provisional = true;
  private boolean examined;
  private boolean changed;
  private long examiningSince;
  private long examinedEpoch;
  private long sentAt = Context.NEVER;
  private long switchoverAt = Context.NEVER;
  private long number;
  private long participants = 1;

  Announcer(
      Context context,
      ElectionRecord first,
      Consumer<Heartbeat> own,
      Supplier<Map<NodeAddress, JudgedErrors>> judged) {
    this.context = context;
    this.judged = judged;
    this.own = own;
    // Only the command line forces a master, and it may not know the clients' settings.
    settings = context.awaitsSettle() ? Map.of() : AnnouncedSettings.of(context.settings());
    reexamine(first);
  }

  boolean hasExaminedNodes() {
    return examined;
  }

  /** An operator's command waits longer than the clients, because the core would reject it. */
  boolean isReadyForOrders() {
    return examined && (unexamined.isEmpty() || context.now() - examiningSince >= ORDER_MILLIS);
  }

  long participants() {
    return participants;
  }

  /** The core knows nothing about the nodes but this record. */
  void reexamine(ElectionRecord record) {
    examined = false;
    examiningSince = context.now();
    examinedEpoch = record.group().configEpoch();
    unexamined.add(record.master());
  }

  /** Makes the next heartbeat due now, with the current readiness. */
  void refresh() {
    sentAt = Context.NEVER;
  }

  /** Announces a switchover in the next heartbeat, which is due now, and until it begins. */
  void announceSwitchover() {
    switchoverAt = context.now() + Times.SWITCHOVER_NOTICE;
    changed = true;
  }

  void awaitNode(NodeAddress node) {
    if (!examined || context.now() - examiningSince < ORDER_MILLIS) {
      unexamined.add(node);
    }
  }

  /** The master's first reply outdates the earlier ones of the replicas, which are asked again. */
  void noteStep(CoreInput input, List<CoreAction> actions) {
    if (input instanceof CoreInput.InfoRead || input instanceof CoreInput.LinkDown) {
      unexamined.remove(((CoreInput.FromLink) input).target().address());
    }
    for (CoreAction action : actions) {
      if (input instanceof CoreInput.InfoRead && action instanceof CoreAction.AskInfo ask) {
        awaitNode(ask.target().address());
      }
    }
  }

  /**
   * Returns whether clients that wait for a master can continue with this topology. A heartbeat
   * wakes every client, which delays a failover on a busy machine. While the master is unreachable,
   * news of the other nodes therefore waits for the periodic one.
   */
  boolean change(CoreAction.PublishTopology next) {
    CoreAction.PublishTopology before = topology;
    boolean sameMaster =
        before != null
            && before.snapshot().master().equals(next.snapshot().master())
            && before.process().equals(next.process());
    boolean reachable = next.snapshot().master().filter(NodeView::reachable).isPresent();
    changed |= !sameMaster || reachable && !next.equals(before);
    topology = next;
    return !sameMaster && reachable;
  }

  /**
   * @param committing whether the core is ahead of that record. A successor may not learn its
   *     state, so health does not improve yet
   * @param coreReadiness is evaluated only for the periodic heartbeats, and after {@link
   *     #refresh()}
   */
  void announceIfDue(
      ElectionRecord committed,
      boolean committing,
      long silentMillis,
      LeaderLinks links,
      Supplier<Readiness> coreReadiness) {
    CoreAction.PublishTopology current = topology;
    if (!examined && current != null) {
      boolean complete =
          unexamined.isEmpty()
              && !current.process().held()
              && areCaughtUp(committed, current.snapshot());
      boolean failedOver = current.snapshot().version().configEpoch() != examinedEpoch;
      examined = complete || failedOver || context.isDue(examiningSince + EXAMINE_MILLIS);
      changed = true;
      sentAt =
          examined && !failedOver
              ? Context.NEVER
              : sentAt; // The first topology comes with the readiness.
    }
    boolean periodic = context.isDue(sentAt + Heartbeat.PERIOD_MILLIS);
    if (periodic) {
      sentAt = context.now();
      participants =
          links
              .subscribers(committed.members())
              .mapToLong(ElectionChannels::participants)
              .reduce(1, Math::max);
      if (examined || links.hasRejection()) {
        Readiness next = withManagers(links.withAbsentMembers(coreReadiness.get(), committed));
        boolean conclusive = examined && !committing;
        readiness = readiness.after(next, conclusive);
        provisional &= !conclusive;
      }
    }
    if (periodic || examined && changed) {
      changed = false;
      Heartbeat heartbeat =
          new Heartbeat(
              committed,
              ++number,
              participants,
              examined ? current : null,
              readiness,
              provisional,
              silentMillis,
              settings,
              judged.get(),
              context.now() < switchoverAt);
      own.accept(heartbeat);
      if (!periodic && current != null && isLost(current)) {
        // The followers need not replace their routes for a failover that usually ends by then.
        sentAt = Math.max(sentAt, context.now() - Heartbeat.PERIOD_MILLIS / 2);
      } else {
        links.publish(heartbeat);
      }
    }
  }

  private Readiness withManagers(Readiness others) {
    String remark = context.managers().remark();
    return remark.isEmpty()
        ? others
        : new Readiness(
            Stream.concat(Stream.of(remark), others.obstacles().stream()).toList(),
            others.limits(),
            others.besides());
  }

  private static boolean isLost(CoreAction.PublishTopology topology) {
    return !topology.process().held()
        && topology.snapshot().master().filter(master -> !master.reachable()).isPresent();
  }

  /**
   * With {@code copies}, only a running master can prove that its replicas have caught up. The
   * first client of a group therefore starts after that proof, even if it exits a moment later.
   */
  private static boolean areCaughtUp(ElectionRecord record, TopologySnapshot snapshot) {
    boolean provable =
        record.copies() > 0 && snapshot.master().filter(NodeView::reachable).isPresent();
    long linked = snapshot.replicas().stream().filter(NodeView::fitForReads).count();
    return !provable || record.group().nodes().level().size() >= linked;
  }
}
