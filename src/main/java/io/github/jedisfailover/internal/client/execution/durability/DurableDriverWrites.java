package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.internal.base.jedis.AdmittedMaster;
import io.github.jedisfailover.internal.base.jedis.DriverWrites;
import io.github.jedisfailover.internal.client.execution.route.Deadline;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import io.github.jedisfailover.internal.client.routing.DataWrites;
import io.github.jedisfailover.internal.client.routing.SideEffects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Applies the rules of a {@link DurableWrite} to the writes of another driver. Thread-safe. */
@NullMarked
public final class DurableDriverWrites implements DriverWrites {
  private static final Obstacle NO_MASTER = Obstacle.temporary("no master is available");

  private final CallScope context;
  private final DurabilityGuard guard;
  private final NodePool pool;
  private final AdmittedMaster process;

  public DurableDriverWrites(CallScope context, NodePool pool, AdmittedMaster process) {
    this.context = context;
    this.guard = context.writes();
    this.pool = pool;
    this.process = process;
  }

  private static CommandArguments named(Command command) {
    byte[] name = command.name();
    return new CommandArguments(() -> name);
  }

  private static CommandArguments whole(Command command) {
    CommandArguments whole = named(command);
    command.arguments().forEach(whole::add);
    return whole;
  }

  /** Copies the arguments only if they decide whether the command writes. */
  private static CommandArguments brief(Command command) {
    CommandArguments named = named(command);
    return CommandTraits.has(named, Trait.WRITES_BY_ARGUMENTS) ? whole(command) : named;
  }

  @Override
  public boolean protects(Command command) {
    return guard.isAsked() && DataWrites.contain(brief(command));
  }

  @Override
  public boolean mayHaveChanged(Command write, @Nullable Object reply) {
    WriteSummary summary = new WriteSummary(context);
    summary.add(reply instanceof JedisDataException ? whole(write) : brief(write));
    summary.replied(reply);
    return !summary.wereRejected();
  }

  private Deadline deadline(long waitedNanos) {
    return context.deadline(context.clock().nanos() - waitedNanos);
  }

  @Override
  public boolean isLate(long waitedNanos) {
    return deadline(waitedNanos).hasPassed();
  }

  @Override
  public @Nullable Batch admit(Command write, long waitedNanos) {
    Deadline deadline = deadline(waitedNanos);
    DurableWrite rules = guard.write(context, deadline);
    Obstacle obstacle = guard.isAsked() ? rules.obstacle() : null;
    if (!process.isCurrent()) {
      obstacle = NO_MASTER; // The driver is about to connect to the next master.
    }
    if (obstacle == null) {
      return new Sent(rules);
    }
    if (!obstacle.isPermanent() && !deadline.hasPassed()) {
      return null;
    }
    CommandArguments command = whole(write);
    String message = context.notSent(CommandNames.name(command), obstacle.text());
    throw context.watch().refused(category(command), new MasterUnavailableException(message, null));
  }

  @Override
  public Batch adopt(long waitedNanos) {
    return new Sent(guard.write(context, deadline(waitedNanos)));
  }

  private static String category(CommandArguments command) {
    return CallWatch.category(SideEffects.of(command));
  }

  private final class Sent implements Batch {
    private final boolean needsOffset;
    private final long leftAtStart;
    private final long sentAt = context.clock().nanos();
    private final OptionalLong leaseAtStart = guard.leaseEnd(context, pool);

    Sent(DurableWrite rules) {
      needsOffset =
          guard.isAsked()
              && rules.isReplicated()
              && guard.replicas().required(guard.isStrict()).copies() > 0;
      leftAtStart = rules.leftNanos();
    }

    @Override
    public boolean needsOffset() {
      return needsOffset;
    }

    /** The time that a command was blocked does not shorten the wait. */
    @Override
    public void confirm(@Nullable Object info, Consumer<@Nullable Doubt> listener) {
      if (!needsOffset && (!guard.isAsked() || guard.isLeased(pool))) {
        listener.accept(null);
        return;
      }
      long now = context.clock().nanos();
      OptionalLong renewed = guard.leaseEnd(context, pool);
      boolean inTime = renewed.orElse(leaseAtStart.orElse(now)) - now > 0;
      guard
          .confirmations()
          .add(
              new Confirmation(
                  context,
                  pool,
                  needsOffset ? new LateOffset(context, pool, process.runId(), sentAt, info) : null,
                  inTime,
                  Math.max(leftAtStart, DurableWrite.SHORTEST_WAIT_NANOS),
                  why -> listener.accept(doubtOf(why))));
    }

    private @Nullable Doubt doubtOf(@Nullable UnconfirmedWrite why) {
      if (why != null) {
        return new Unconfirmed(why);
      }
      if (needsOffset) {
        pool.evidence().acceptedWrite(); // No connection of the pool has seen this write.
      }
      return null;
    }
  }

  private final class Unconfirmed implements Doubt {
    private final UnconfirmedWrite why;

    Unconfirmed(UnconfirmedWrite why) {
      this.why = why;
    }

    @Override
    public boolean isClientClosed() {
      return context.closed().getAsBoolean();
    }

    @Override
    public JedisException about(Command write, @Nullable Object reply) {
      CommandArguments command = whole(write);
      String subject = CommandNames.name(command) + " on " + pool.address();
      return context.watch().unknown(category(command), why.about(subject, reply));
    }
  }
}
