package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.client.execution.offsets.SentWrites;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.pool.multiplex.BatchCheck;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * Reads the master's offset behind the writes of one or more callers, and at once queries the
 * replicas for it. Thread-safe once it has been sent.
 */
@NullMarked
final class OffsetQuery implements BatchCheck {
  private final Replicas replicas;
  private final boolean strict;
  private final long sentAt;
  private final List<Thread> callers = new ArrayList<>();
  private volatile @Nullable MasterOffset offset;

  /**
   * @param sentAt a time before the writes are sent
   */
  OffsetQuery(Replicas replicas, boolean strict, long sentAt) {
    this.sentAt = sentAt;
    this.replicas = replicas;
    this.strict = strict;
  }

  @Override
  public CommandArguments command() {
    return ReplicationInfo.QUESTION;
  }

  @Override
  public void join(Thread caller) {
    callers.add(caller);
  }

  @Override
  public void replied(@Nullable Object reply) {
    if (offset != null) {
      return;
    }
    MasterOffset read = MasterOffset.of(reply);
    offset = read;
    Position position = read.position();
    if (position == null) {
      wake();
    } else {
      replicas.offsets().watch(writesUpTo(position), replicas.required(strict), this::wake, false);
    }
  }

  SentWrites writesUpTo(Position position) {
    return new SentWrites(position, sentAt);
  }

  private void wake() {
    callers.forEach(LockSupport::unpark);
  }

  /** Returns whether the master has reported an offset that no later reply must replace. */
  boolean isFinal() {
    MasterOffset known = offset;
    return known != null && known.position() != null && !known.provisional();
  }

  /** Returns null until the master has replied, or its connection has failed. */
  @Nullable MasterOffset offset() {
    return offset;
  }
}
