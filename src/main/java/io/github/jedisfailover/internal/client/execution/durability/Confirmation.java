package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.base.runtime.TimedWait;
import io.github.jedisfailover.internal.client.execution.durability.Acknowledgement.End;
import io.github.jedisfailover.internal.client.pool.NodePool;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The wait of another driver's writes for the replicas or the lease. Only the thread of {@link
 * Confirmations} advances it, and any thread may {@linkplain #abandon abandon} it.
 */
@NullMarked
final class Confirmation {
  private final CallScope context;
  private final DurabilityGuard guard;
  private final NodePool master;
  private final boolean inTime;
  private final Consumer<@Nullable UnconfirmedWrite> listener;
  private final long due;
  private final TimedWait wait = new TimedWait();
  private final AtomicBoolean ended = new AtomicBoolean();
  private @Nullable LateOffset offset; // Null if only the lease is awaited.
  private @Nullable Acknowledgement acknowledgement;

  /**
   * @param inTime whether the replies arrived within the lease
   * @param listener receives null if the writes are durable
   */
  Confirmation(
      CallScope context,
      NodePool master,
      @Nullable LateOffset offset,
      boolean inTime,
      long limitNanos,
      Consumer<@Nullable UnconfirmedWrite> listener) {
    this.context = context;
    this.guard = context.writes();
    this.master = master;
    this.offset = offset;
    this.inTime = inTime;
    this.listener = listener;
    long copyNanos =
        offset == null
            ? limitNanos
            : context.config().copyTimeout().map(Duration::toNanos).orElse(limitNanos);
    due = context.clock().nanos() + Math.min(limitNanos, copyNanos);
  }

  boolean isDue(long now) {
    return now - due >= 0;
  }

  /** Returns whether the wait has ended. Never blocks. */
  boolean advance(long now) {
    LateOffset awaited = offset;
    if (awaited != null) {
      Acknowledgement replicas = acknowledgement == null ? begin(awaited) : acknowledgement;
      End end = replicas.check(now);
      if (end == null && wait.leftNanos(now, due) > 0) {
        return false;
      }
      end = end == null ? replicas.giveUp(due) : end;
      if (end == End.TIMED_OUT) {
        return end(replicas.timedOut());
      }
      if (end == End.REPLICATED) {
        guard.blocked().confirmed(awaited.sentAt());
        return end(null);
      }
      if (end != End.ALONE) {
        return end(UnconfirmedWrite.unacknowledged(replicas.failure()));
      }
      offset = null;
    }
    if (guard.isLeased(master)) {
      return end(null);
    }
    if (master.isRetired()) {
      return end(inTime ? null : guard.unleased(null));
    }
    return wait.leftNanos(now, due) <= 0 && end(guard.unleased(null));
  }

  private Acknowledgement begin(LateOffset awaited) {
    OffsetQuery query = new OffsetQuery(guard.replicas(), guard.isStrict(), awaited.sentAt());
    query.join(Thread.currentThread());
    query.replied(awaited.first());
    acknowledgement =
        new Acknowledgement(context, master, guard.isStrict(), query, awaited::repeat);
    return acknowledgement;
  }

  /** Ends the wait without a confirmation. */
  void abandon(@Nullable RuntimeException cause) {
    end(UnconfirmedWrite.unacknowledged(cause));
  }

  private boolean end(@Nullable UnconfirmedWrite why) {
    if (ended.compareAndSet(false, true)) {
      listener.accept(why);
    }
    return true;
  }
}
