package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.failure.ReplyBuilderException;
import io.github.jedisfailover.internal.client.execution.failure.WaitReplyLostException;
import io.github.jedisfailover.internal.client.execution.route.Deadline;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException.Reason;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.WriteCheck;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.SideEffects;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * One write, or several that travel together, with all attempts: its caller has the reply only if
 * that will last. Not thread-safe.
 */
@NullMarked
public final class DurableWrite implements WriteCheck {
  private final DurabilityGuard guard;
  private final CallScope context;
  private final Durability promised;
  private final Deadline deadline;
  // Of the present attempt:
  private NodePool master;
  private WriteSummary writes = new WriteSummary();
  private long leftAtStart;
  private OptionalLong leaseEnd = OptionalLong.empty();
  private Position before; // of the master; null if not known
  private final List<CommandArguments> sent = new ArrayList<>(1); // only kept with that position
  private Acknowledgement acknowledgement; // null until it is asked for
  private RuntimeException cut; // null unless a shared connection broke before its last reply

  DurableWrite(DurabilityGuard guard, CallScope context, Durability promised, Deadline deadline) {
    this.guard = guard;
    this.context = context;
    this.promised = promised;
    this.deadline = deadline;
  }

  /** Why it should not begin now; {@code null} if it may. */
  public String obstacle() {
    return guard.obstacle(context, promised);
  }

  /**
   * For those who look for no node by themselves: waits until it may begin.
   *
   * @param what name of the call for people
   * @throws MasterUnavailableException if that takes longer than the call may
   */
  public void await(String what) {
    String obstacle = guard.lastingObstacle(context, promised, deadline, what);
    if (obstacle != null) {
      String why = context.notSent(what, obstacle);
      throw context.watch().refused(CallWatch.BORROW, new MasterUnavailableException(why, null));
    }
  }

  /**
   * Runs a single command.
   *
   * @throws WaitReplyLostException if no word came of its copies
   */
  public <T> T run(NodePool node, NodeConnection connection, CommandObject<T> command) {
    DurableExchange exchange = begin(node, connection);
    T reply;
    try {
      reply = exchange.execute(command);
    } catch (JedisDataException e) {
      throw confirmed(e);
    } catch (RuntimeException e) {
      throw connection.hasReplied() ? new ReplyBuilderException(e) : e;
    }
    return confirmed(reply);
  }

  /** As {@link #run(NodePool, Connection, CommandObject)}, among the calls of others. */
  public <T> T run(NodePool node, CommandArguments command, Supplier<T> exchange) {
    at(node);
    concerns(command);
    sent.add(command);
    T reply;
    try {
      reply = exchange.get();
    } catch (JedisDataException e) {
      throw confirmed(e);
    }
    return confirmed(reply);
  }

  private <T> T confirmed(T reply) {
    if (isCutAfter(reply)) {
      throw new WaitReplyLostException(reply, failure());
    }
    confirm(reply);
    return reply;
  }

  /** Whether it waits for copies. */
  public boolean isReplicated() {
    return promised == Durability.REPLICATED;
  }

  /**
   * It went with others: what was found out for all of them holds for it.
   *
   * @param cut {@code null} unless the connection broke before the last of their replies
   */
  public void wentWith(DurableWrite all, RuntimeException cut) {
    before = all.before;
    acknowledgement = all.acknowledgement;
    this.cut = cut;
  }

  private RuntimeException failure() {
    return cut != null || acknowledgement == null ? cut : acknowledgement.failure();
  }

  /** Whether all was answered, but the question for its copies. */
  public boolean isCut() {
    return isReplicated() && failure() != null && writes.mayHaveRun();
  }

  /** What the current attempt has sent, for comparing offsets with the next master. */
  public SentWrite sent() {
    Position after = acknowledgement == null ? null : acknowledgement.position();
    return new SentWrite(master.address(), before, sent, after);
  }

  /** How much of the call's time is left. */
  public long leftNanos() {
    return deadline.leftNanos();
  }

  /** The master has what was written to the last one: from here on its copies count. */
  public void recount(NodePool node, NodeConnection connection) {
    master = node;
    guard.lastingObstacle(context, promised, deadline, "WAIT"); // its replicas may be on their way
    renewLease();

    cut = null;
    acknowledgement = acknowledgement(connection, false, deadline.leftNanos());
    acknowledgement.await(false, this::isLeased);
  }

  private Acknowledgement acknowledgement(NodeConnection connection, boolean traced, long left) {
    return new Acknowledgement(context, connection, traced, guard.promise().copies(), left);
  }

  private boolean isLeased() {
    return isInTime() || guard.isLeased(master);
  }

  private boolean isInTime() {
    return leaseEnd.isPresent() && context.clock().nanos() - leaseEnd.getAsLong() < 0;
  }

  /**
   * An attempt on this connection begins.
   *
   * @throws NotAppliedException if the user may not ask for copies
   */
  public DurableExchange begin(NodePool node, NodeConnection connection) {
    at(node);
    if (promised == Durability.REPLICATED && !guard.copies().isAnswered()) {
      if (tried(connection) instanceof JedisDataException e
          && !FailureClassifier.isRefusal(e.getMessage())) { // else the write will be refused too
        String text =
            "The write was not sent because durability 'replicated' requires WAIT, which failed on "
                + node.address()
                + ": ";
        throw new NotAppliedException(text + e.getMessage(), e);
      }
    }
    notePosition(connection);
    return new DurableExchange(this, connection);
  }

  /**
   * Must precede the first command: Jedis writes to the socket whenever its buffer is full, and
   * other threads then see offsets that include those commands.
   */
  void notePosition(NodeConnection connection) {
    before = isReplicated() ? guard.copies().offsets().latest(connection) : null;
  }

  /** Asks for no replicas, to see whether the user may ask. */
  private RuntimeException tried(NodeConnection connection) {

    Acknowledgement none = new Acknowledgement(context, connection, false, 0, leftAtStart);
    none.await(false, () -> true);
    if (none.failure() instanceof JedisConnectionException e) {
      throw new LeaseFailedException(
          Reason.CONNECT, "The connection broke before the command was sent", e);
    }
    return none.failure();
  }

  /** The commands that follow go there. */
  public void at(NodePool node) {
    master = node;
    writes = new WriteSummary();
    leftAtStart = deadline.leftNanos();
    leaseEnd = OptionalLong.empty();
    renewLease();
    before = null;
    sent.clear();
    acknowledgement = null;
    cut = null;
  }

  /** Notes until when this master cannot be replaced. A switchover does not affect that. */
  public void renewLease() {
    OptionalLong end = guard.leaseEnd(context, master);
    leaseEnd = end.isPresent() ? end : leaseEnd;
  }

  @Override
  public boolean concerns(CommandArguments command) {
    if (before != null) {
      sent.add(command);
    }
    return writes.add(command);
  }

  /** The time that Jedis needs to send a long pipeline is not taken from that for replication. */
  @Override
  public void ask(NodeConnection connection) {
    if (isReplicated()) {
      long left = context.isLimited() ? deadline.leftNanos() : leftAtStart;
      acknowledgement = acknowledgement(connection, writes.isTraced(), left);
    }
  }

  @Override
  public void replied(Object reply) {
    writes.replied(reply);
  }

  @Override
  public void answered(NodeConnection connection) {
    if (isReplicated()) {
      acknowledgement.await(writes.needsLateTrace(), this::isLeased);
      if (acknowledgement.failure() instanceof JedisConnectionException) {
        context.trouble().accept(master.address());
      }
    }
  }

  @Override
  public void confirm(Object reply) {
    if (!writes.wereRejected(reply)) {
      String category = CallWatch.category(SideEffects.of(writes.last()));
      confirm(reply, name(), category);
    }
  }

  /** Whether the write was answered, and its connection broke before it was acknowledged. */
  public boolean isCutAfter(Object reply) {
    return isCut() && !writes.wereRejected(reply);
  }

  /** The name of the last write command. */
  public String name() {
    return CommandNames.name(writes.last());
  }

  /** Throws if a pipeline's replies hide that a demoted master has refused its writes. */
  public void reportRefusals(List<?> replies) {
    for (Object reply : replies) {
      if (reply instanceof JedisDataException error && writes.isDemotion(error)) {
        String text =
            "Pipeline on " + master.address() + ": the master was demoted and refused writes";
        throw context.watch().unknown(CallWatch.PIPELINE, new OutcomeUnknownException(text, error));
      }
    }
  }

  /**
   * @param what name of the call for people
   * @param category for metrics
   * @throws io.github.jedisfailover.exceptions.OutcomeUnknownException if the reply may not last
   */
  public void confirm(Object reply, String what, String category) {
    UnconfirmedWrite doubt = doubt();
    if (doubt != null) {
      String where = what + " on " + master.address();
      throw context.watch().unknown(category, doubt.about(where, reply));
    }
  }

  /** Why what the present attempt was answered may not last; {@code null} if it will. */
  public UnconfirmedWrite doubt() {
    if (!writes.mayHaveRun()) {
      return null;
    }
    if (!isReplicated()) {
      return doubtOfMaster();
    }
    UnconfirmedWrite ofCopies =
        cut != null || acknowledgement == null
            ? UnconfirmedWrite.unacknowledged(cut)
            : acknowledgement.doubt();
    return ofCopies != null || acknowledgement.provesOnlyMaster() ? ofCopies : doubtOfMaster();
  }

  /**
   * The time for which a command was blocked at the server is not taken from that for the lease.
   */
  private UnconfirmedWrite doubtOfMaster() {
    if (!writes.mayBlock()) {
      return guard.doubtOf(context, master, isInTime(), deadline);
    }
    long limit = Math.min(leftAtStart, context.config().copyTimeout().toNanos());
    return guard.doubtOf(context, master, isInTime(), context.deadlineIn(Duration.ofNanos(limit)));
  }
}
