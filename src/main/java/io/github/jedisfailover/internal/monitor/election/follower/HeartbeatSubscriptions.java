package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the routes on which a participant subscribes, and replaces subscriptions that are silent.
 */
@NullMarked
public final class HeartbeatSubscriptions {
  private static final long SILENCE_MILLIS = 5_000;
  private static final long IGNORED_MILLIS = 3_000;

  private final Context context;
  private final NodeAccess access;
  private final Map<NodeAddress, Long> heardAt = new TreeMap<>();
  private final Map<NodeAddress, String> errors = new TreeMap<>();
  private ElectionAction.Ask asked = new ElectionAction.Ask(CopiesWish.NONE, false);
  private long ignoredSince = Long.MAX_VALUE;
  private boolean usesChannels;

  HeartbeatSubscriptions(Context context, NodeAccess access) {
    this.context = context;
    this.access = access;
    usesChannels = access instanceof RegisterAccess;
  }

  /**
   * Tells the leader this client's {@code copies}. A client that never leads tries the channels
   * only if the leader ignores the name, as 0.10.0 does, because a denial enters the ACL log.
   *
   * @param ignored whether a leader is at work whose record lacks the mark of a later release
   */
  void ask(boolean ignored) {
    ignoredSince =
        ignored && context.wish().least() > 0
            ? Math.min(ignoredSince, context.now())
            : Long.MAX_VALUE;
    usesChannels |= context.now() - IGNORED_MILLIS >= ignoredSince;
    ElectionAction.Ask next =
        new ElectionAction.Ask(context.wish(), !usesChannels && context.wish().least() > 0);
    if (!next.equals(asked)) {
      asked = next;
      context.emit(next);
    }
  }

  void keep(Set<NodeAddress> nodes) {
    if (!heardAt.keySet().equals(nodes)) {
      heardAt.keySet().retainAll(nodes);
      errors.keySet().retainAll(nodes);
      context.retainSubscriptions(nodes);
      nodes.forEach(node -> heardAt.putIfAbsent(node, context.now()));
      context.emit(new ElectionAction.Subscribe(nodes));
    }
  }

  void repeat() {
    context.emit(asked);
    context.emit(new ElectionAction.Subscribe(new TreeSet<>(heardAt.keySet())));
  }

  public void replied(ElectionInput.Subscribed reply) {
    errors.put(reply.node(), reply.error());
    heard(reply.node());
  }

  public void heard(NodeAddress node) {
    heardAt.replace(node, context.now());
  }

  /** Whether the node has not replied to its first subscription yet. */
  boolean isAwaited(NodeAddress node) {
    return heardAt.containsKey(node) && !errors.containsKey(node);
  }

  /** Adds the nodes that reject the subscription. */
  void addProblems(Map<NodeAddress, String> problems) {
    errors.forEach(
        (node, error) -> {
          String problem = access.subscriptionProblem(error, context.login());
          if (!problem.isEmpty()) {
            problems.putIfAbsent(node, problem);
          }
        });
  }

  /** Heartbeats are expected from every member except the master. */
  void replaceSilent(ElectionRecord record) {
    context.route(record.master()).ifPresent(this::heard);
    replaceSilent(record.members().all());
  }

  /** Checks the nodes that have answered the survey. */
  public void replaceSilent(Survey survey) {
    replaceSilent(survey.reports.keySet());
  }

  /** A subscription can be half-open after a node's host has restarted. */
  private void replaceSilent(Collection<NodeAddress> members) {
    for (NodeAddress member : members) {
      NodeAddress node = context.route(member).orElse(null);
      if (node != null
          && context.now() - heardAt.getOrDefault(node, context.now()) > SILENCE_MILLIS) {
        heard(node);
        context.emit(new ElectionAction.Resubscribe(node));
      }
    }
  }
}
