package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.call.WriteRecovery;
import io.github.jedisfailover.internal.client.execution.durability.DurableExchange;
import io.github.jedisfailover.internal.client.execution.durability.DurableWrite;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.failure.NotMultiplexedException;
import io.github.jedisfailover.internal.client.execution.marking.CountedWrites;
import io.github.jedisfailover.internal.client.execution.marking.WriteProtection;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.marker.Marker;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import io.github.jedisfailover.internal.client.routing.DataWrites;
import io.github.jedisfailover.internal.client.routing.SharedCommands;
import io.github.jedisfailover.internal.client.routing.SideEffects;
import io.github.jedisfailover.internal.client.routing.retry.ReplyEffect;
import io.github.jedisfailover.internal.client.routing.retry.WriteScope;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * One attempt to execute a transaction's queued commands, on a shared or a pooled connection. Its
 * exception states whether they may have been applied. Not thread-safe.
 */
@NullMarked
final class Commit {

  private static final String LOST = "its master failed before replicating it";
  private static final String IN_PART =
      "Transaction applied in part: a demoted master refused the writes of a script, but ran another command that must not run twice";

  private final TransactionSteps steps;
  private final CallContext context;
  private final TransactionConnection pooled;
  private final TransactionQueue queue;
  private final WriteRecovery recovery;
  private final TransactionDeadline deadline;
  private final WriteScope scope;
  private final boolean pinned;
  private final boolean uninterruptible;
  private @Nullable SharedCommit shared; // Null unless the attempt is multiplexed.
  private @Nullable DurableExchange durable; // Null unless a durable EXEC uses the pool.
  private boolean sentExec;

  /**
   * @param pinned whether it depends on what its connection has received, such as a WATCH
   * @param uninterruptible whether a virtual thread receives the replies despite an interrupt
   */
  Commit(TransactionSteps steps, WriteScope scope, boolean pinned, boolean uninterruptible) {
    this.steps = steps;
    this.scope = scope;
    this.pinned = pinned;
    this.uninterruptible = uninterruptible;
    context = steps.context();
    pooled = steps.pooled();
    queue = steps.queue();
    recovery = steps.recovery();
    deadline = steps.deadline();
  }

  /** Returns whether EXEC may have reached the server. */
  boolean hasSentExec() {
    return sentExec;
  }

  /** Returns the decoded replies, or null if a watched key has changed. */
  @Nullable List<@Nullable Object> run() {
    long start = context.clock().nanos();
    DurableWrite write =
        steps.guarded("MULTI", queue.commands().stream().anyMatch(DataWrites::contain));
    try {
      List<?> replies = commit(write, start);

      context.watch().wrote(node(), start);
      List<@Nullable Object> answers = answers(replies);
      if (write != null) {
        if (write.isCut() && recovery.isLost("EXEC", write.leftNanos())) {
          throw queue.notApplied(LOST, null);
        }
        write.confirm(answers, "EXEC", CallWatch.TRANSACTION);
      }
      if (replies != null) {
        noteAcknowledged(replies);
      }
      return answers;
    } catch (NotAppliedException | OutcomeUnknownException e) {
      context.watch().troubled(start);
      throw e;
    }
  }

  /** Returns the reply to EXEC once the wait for the replicas has ended. */
  private @Nullable List<?> commit(@Nullable DurableWrite write, long start) {
    if (mayShare()) {
      try {
        List<?> replies = commitShared(write);
        if (replies != null) {
          return replies;
        }
      } catch (NotMultiplexedException e) {
        shared = null; // It was not sent.
      }
    }
    try {
      return commitPooled(write, start);
    } finally {
      if (write != null) {
        write.awaitReplicas();
      }
    }
  }

  private boolean mayShare() {
    return !pooled.isClosed()
        && !pooled.isHeld()
        && !recovery.checksNextAttempt()
        && queue.commands().size() <= SharedCommands.MOST_COMMANDS
        && (scope == WriteScope.RETRIED || queue.isHarmless());
  }

  /** Returns {@code null} if the transaction needs a pooled connection. */
  private @Nullable List<?> commitShared(@Nullable DurableWrite write) {
    try {
      Transactions.Route route = pooled.master().locate(deadline.resume().start());
      if (route == null) {
        return null; // NOPMD An empty list is the reply to an empty transaction.
      }
      pooled.at(route.lane().pool());
      recovery.protection().cover(scope, false);
      shared = SharedCommit.prepare(context, route, queue.commands(), write, recovery.protection());
    } catch (LeaseFailedException e) {
      throw notSent(e);
    } finally {
      deadline.pause();
    }
    return shared == null ? null : checked(executedShared(shared));
  }

  private List<?> executedShared(SharedCommit whole) {
    long sentAt = context.clock().nanos();
    int size = queue.commands().size();
    if (uninterruptible) {
      whole.exchange().awaitUninterruptibly();
    }
    Object reply;
    try {
      reply = whole.run();
    } catch (JedisConnectionException e) {
      if (!whole.exchange().wasSent() || scope != WriteScope.RETRIED) {
        throw notSent(e);
      }
      refuseIfRefused(whole.queueErrors(size));
      throw unanswered(e, sentAt);
    } finally {
      sentExec = whole.exchange().wasSent();
    }
    if (reply instanceof JedisDataException error) {
      refuseIfRefused(whole.queueErrors(size));
      throw aborted(error, whole.queueErrors(size));
    }
    return (List<?>) Objects.requireNonNull(reply);
  }

  /** Describes a failure of a multiplexed transaction that was not sent, or has no effect. */
  private NotAppliedException notSent(JedisConnectionException failure) {
    if (FailureClassifier.trouble(failure).hints) {
      context.trouble().accept(node().address());
    }
    return queue.notApplied("its shared connection failed", failure);
  }

  private @Nullable List<?> commitPooled(@Nullable DurableWrite write, long start) {
    NodeConnection connection = connectionFor(write);
    connection.writingSince(start);
    connection.socket().readUninterruptibly(uninterruptible);
    try {
      return checked(exchange(write));
    } catch (NotAppliedException | OutcomeUnknownException e) {
      throw e;
    } catch (JedisConnectionException e) {
      throw steps.brokeBeforeExec(e);
    } finally {
      if (pooled.isHeld()) {
        connection.socket().readUninterruptibly(false);
        connection.writingSince(0);
        connection.endProtection();
        pooled.giveBackIfStateless();
      }
    }
  }

  /** The wait for a connection may have lasted until a new master, which has no replica yet. */
  private NodeConnection connectionFor(@Nullable DurableWrite write) {
    boolean bound = pooled.isHeld();
    NodeConnection connection = steps.connection();
    while (!bound && write != null && write.obstacle() != null) {
      pooled.giveBack();
      write.await("MULTI");
      deadline.pause();
      connection = steps.connection();
    }
    return connection;
  }

  private void noteAcknowledged(List<?> replies) {
    int writes = 0;
    for (int i = 0; i < replies.size(); i++) {
      writes += CountedWrites.contain(queue.commands().get(i), replies.get(i)) ? 1 : 0;
    }
    recovery.protection().acknowledged(writes);
  }

  /**
   * The marker is queued in the packet of EXEC, because other calls would overtake an earlier
   * stamp.
   */
  private @Nullable List<?> exchange(@Nullable DurableWrite write) {
    WriteProtection protection = recovery.protection();
    steps.protect(scope);
    durable = write == null ? null : write.begin(node(), steps.connection());
    if (durable != null) {
      queue.sentEarly().forEach(durable::queuedEarlier);
    }
    List<JedisDataException> errors = steps.queueAtNode(durable);
    errors.addAll(0, queue.errors());
    refuseIfRefused(errors);
    if (errors.isEmpty()) {
      protection.markNext(steps.connection());
    }
    steps.outlastStall(deadline.start());
    sentExec = true;
    // It stays in the buffer until its reply is read.
    pooled.send(durable, new CommandArguments(Command.EXEC));
    Marker marker = protection.marker();
    try {
      List<?> replies = executed(errors);
      if (marker == null || replies == null) {
        return replies;
      }
      marker.replied(replies.get(replies.size() - 1));
      return replies.subList(0, replies.size() - 1);
    } catch (JedisDataException e) {
      if (marker == null || !marker.wasRefused()) {
        throw e;
      }
      protection.omitNextMarker();
      if (pinned) {
        throw queue.notApplied("the node rejected the marker of retryWrites", e);
      }
      return exchange(write);
    }
  }

  /** Nothing runs before EXEC, so here a script is refused like any other command. */
  private void refuseIfRefused(List<JedisDataException> errors) {
    for (JedisDataException error : errors) {
      if (FailureClassifier.isRefusal(error.getMessage())) {
        pooled.discard();
        throw refused("the node refused it", error);
      }
    }
  }

  private NotAppliedException refused(String why, JedisDataException error) {
    if (shared == null && ServerError.mentionsDemotion(error.getMessage())) {
      pooled.last().setBroken(); // The name or the proxy may lead to the master by now.
    }
    noticeTrouble();
    return queue.notApplied(why, error);
  }

  /** Returns the replies unless the node was demoted. */
  private @Nullable List<?> checked(@Nullable List<?> replies) {
    if (replies != null) {
      throwIfDemoted(replies);
    }
    return replies;
  }

  /**
   * A replica queues scripts, and refuses their writes only within EXEC. It has then changed no
   * data, but it may have delivered messages.
   */
  private void throwIfDemoted(List<?> replies) {
    List<CommandArguments> commands = queue.commands();
    JedisDataException refusal = null;
    for (int i = 0; i < replies.size(); i++) {
      if (replies.get(i) instanceof JedisDataException error
          && context.effectOf(error, commands.get(i)).isDemotion()) {
        refusal = error;
      }
    }
    if (refusal == null) {
      return;
    }
    Optional<Progress> role = role();
    if (role.filter(said -> said.kind() == Progress.Kind.MASTER).isPresent()) {
      return; // A script has returned the server's sentence.
    }
    noticeTrouble();
    for (int i = 0; i < replies.size(); i++) {
      CommandArguments command = context.scripts().withText(commands.get(i));
      ReplyEffect effect = context.effectOf(replies.get(i), command);
      effect = role.isPresent() ? effect.atReplica(command) : effect;
      if (!effect.allowsRetry() && SideEffects.of(command) != SideEffect.READ) {
        throw context
            .watch()
            .unknown(CallWatch.TRANSACTION, new OutcomeUnknownException(IN_PART, refusal));
      }
    }
    throw refused("the node refused its writes", refusal);
  }

  private Optional<Progress> role() {
    try {
      return shared == null ? ReplicationInfo.ask(pooled.last()) : shared.role();
    } catch (JedisException e) {
      return Optional.empty();
    }
  }

  private @Nullable List<?> executed(List<JedisDataException> queueErrors) {
    long sentAt = context.clock().nanos();
    try {
      return (List<?>) pooled.receive(durable);
    } catch (JedisDataException e) {
      throw aborted(e, queueErrors);
    } catch (JedisConnectionException e) {
      throw unanswered(e, sentAt);
    }
  }

  /** Returns the exception for an error in reply to EXEC. */
  private JedisException aborted(JedisDataException error, List<JedisDataException> queueErrors) {
    if (ReplyEffect.isRefusedTransaction(error.getMessage())) {
      return refused("the node refused it", error);
    }
    queueErrors.forEach(error::addSuppressed);
    return error;
  }

  /** Returns the exception for an EXEC without a reply. */
  private JedisException unanswered(JedisConnectionException failure, long sentAt) {
    noticeTrouble();
    if (!recovery.protection().isActive()) {
      return steps.unknown("EXEC", failure);
    }
    pooled.abandon(); // The check or the next attempt may need its place in the pool.
    recovery.unanswered(queue.commands().stream(), node().evidence(), sentAt, failure);
    return recovery.isLost("EXEC", deadline.leftNanos())
        ? queue.notApplied(LOST, failure)
        : steps.unknown("EXEC", failure);
  }

  /** As Jedis: {@code null} if a watched key changed, errors of single commands in the list. */
  private @Nullable List<@Nullable Object> answers(@Nullable List<?> replies) {
    if (replies == null) {
      return null; // NOPMD An empty list is the reply to an empty transaction.
    }
    for (int i = 0; i < replies.size(); i++) {
      if (!(replies.get(i) instanceof JedisDataException)) {
        context.scripts().succeeded(queue.commands().get(i));
      }
    }
    return queue.complete(replies);
  }

  private NodePool node() {
    return Objects.requireNonNull(pooled.node());
  }

  /** A shared connection has already passed its failure to the pool. */
  private void noticeTrouble() {
    if (shared == null) {
      steps.noticeTrouble();
    } else {
      context.trouble().accept(node().address());
    }
  }
}
