package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the operators' commands until they are answered. The core executes a switchover or a
 * settle. A pause of failovers is only a change of the record, which this class makes.
 *
 * <p>A command is first queued, then running, then finished with a result, and finally answered.
 */
@NullMarked
final class OperatorOrders {
  /** How long the answer to a pause waits for slow nodes to save it. */
  private static final long SAVE_MILLIS = 2_000;

  private final Context context;
  private final LeaderLinks links;
  private final NodeLabels labels;
  private final Commits commits;
  private final Deque<ElectionInput.Operator> queue = new ArrayDeque<>();

  /** The commands that have no result yet, whether they are queued or running. */
  private final Set<Long> tickets = new TreeSet<>();

  private final List<CoreAction> answers = new ArrayList<>();
  private long lastOrderAt;
  private ElectionInput.@Nullable Operator taken;

  OperatorOrders(Context context, LeaderLinks links, NodeLabels labels, Commits commits) {
    this.context = context;
    this.links = links;
    this.labels = labels;
    this.commits = commits;
  }

  void add(ElectionInput.Operator order) {
    tickets.add(order.ticket());
    queue.add(order);
    lastOrderAt = context.now();
  }

  void cancel(long ticket) {
    tickets.remove(ticket);
    queue.removeIf(order -> order.ticket() == ticket);
  }

  /** Keeps {@link Context#awaitsSettle()} true while a settle is queued. */
  void extendSettleWait() {
    queue.forEach(order -> context.noteUnanswered(order.order()));
  }

  boolean hasQueued() {
    return !queue.isEmpty();
  }

  boolean hasUnfinished() {
    return !tickets.isEmpty();
  }

  /** The command that the core is executing. */
  @Nullable Order running() {
    return taken != null && tickets.contains(taken.ticket()) ? taken.order() : null;
  }

  boolean areAllAnswered() {
    return tickets.isEmpty() && answers.isEmpty();
  }

  /**
   * A queued pause or resume also counts, because the command line must not exit in the middle of a
   * failover.
   */
  boolean pausesFailovers() {
    return commits.latest().paused()
        || queue.stream().anyMatch(queued -> queued.order() instanceof Order.Pause);
  }

  /** The command whose turn it is; {@code null} if none is queued. */
  @Nullable Order peek() {
    return queue.isEmpty() ? null : queue.getFirst().order();
  }

  /** Removes the next command from the queue, for the core to execute. */
  CoreInput take() {
    ElectionInput.Operator next = queue.remove();
    taken = next;
    return new CoreInput.Operator(next.ticket(), withRecordedAddress(next.order()));
  }

  /**
   * Commits and then saves the pause or resume whose turn it is. Returns whether it is complete.
   *
   * @param announced whether the clients have this leader's topology. The previous leader's client
   *     needs it, because it has lost its connections
   */
  boolean storePause(Order.Pause pause, boolean announced) {
    ElectionRecord record = commits.latest();
    if (record.paused() != pause.paused()) {
      commits.proposeFitted(record.withPaused(pause.paused()));
      return false;
    }
    labels.saveToConfigFiles(record);
    boolean complete = links.areIdle() && announced || context.now() - lastOrderAt >= SAVE_MILLIS;
    if (complete) {
      finish(new CoreAction.AnswerOperator(queue.remove().ticket(), new OrderResult.Done()));
    }
    return complete;
  }

  /**
   * The command line exits after its answer, so the next leader can learn of a failed rewrite only
   * from the record. Returns whether a commit was proposed.
   */
  boolean recordFailedSaves() {
    if (answers.isEmpty() && !(peek() instanceof Order.Pause)) {
      return false;
    }
    ElectionRecord next = labels.withFailedSaves(commits.latest());
    boolean changed = !next.labels().equals(commits.latest().labels());
    if (changed) {
      commits.propose(next);
    }
    return changed;
  }

  void finish(CoreAction.AnswerOperator answer) {
    if (tickets.remove(answer.ticket())) {
      answers.add(answer);
      if (answer.result() instanceof OrderResult.Done) {
        context.stopAwaitingSettle();
      }
    }
  }

  /** The answers wait until the master has saved its role, because the caller may exit at once. */
  void answerIfSaved() {
    if (links
        .carrier(commits.latest().master())
        .filter(link -> link.seizure().channel.outstanding() > 0)
        .isEmpty()) {
      answers.forEach(context::tell);
      answers.clear();
    }
  }

  /** Answers all commands at the end of the term. */
  void close(String resignation) {
    answers.forEach(context::tell);
    if (running() instanceof Order.Switchover
        || queue.stream().anyMatch(queued -> queued.order() instanceof Order.Switchover)) {
      context.log(
          CoreAction.Level.WARNING,
          "The switchover was aborted. This client has lost the lead, because " + resignation);
    }
    String text = OrderResult.LOST_LEAD + resignation;
    tickets.forEach(
        ticket ->
            context.tell(new CoreAction.AnswerOperator(ticket, new OrderResult.Refused(text))));
  }

  private Order withRecordedAddress(Order order) {
    String name = context.settings().name();
    UnaryOperator<NodeAddress> recorded =
        given -> {
          NodeAddress route = context.asRoute(given);
          return context.addressOf(route).equals(route) ? given : context.addressOf(route);
        };
    if (order instanceof Order.Switchover switchover) {
      return new Order.Switchover(name, switchover.to().map(recorded));
    }
    return order instanceof Order.Settle settle
        ? new Order.Settle(name, recorded.apply(settle.node()))
        : order;
  }
}
