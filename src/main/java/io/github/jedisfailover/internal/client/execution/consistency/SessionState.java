package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.lag.Need;
import io.github.jedisfailover.internal.client.lag.Position;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import redis.clients.jedis.CommandArguments;

/**
 * What one session has to see: all that it has written, and what a token told it of. Thread-safe.
 *
 * <p>It remembers the moment of its last write and asks nobody: a replica that holds all that the
 * master had at that moment or later has the write. So a write costs nothing, and a switch needs no
 * rule of its own: what a replica holds of the new master includes the write, unless it was lost.
 */
public final class SessionState implements ReadRequirement {
  private final MonotonicClock clock;
  private final AtomicReference<Mark> mark;
  private final AtomicInteger lent = new AtomicInteger();

  /**
   * @param written whether this session wrote itself
   * @param nanos its last write, or when it took the token
   * @param position the token's, {@code null} without one or after a write
   * @param replicated whether replicas have acknowledged all of that
   */
  private record Mark(boolean written, long nanos, Position position, boolean replicated) {}

  /**
   * @param position where another session was, {@code null} to begin with nothing
   */
  public SessionState(MonotonicClock clock, Position position) {
    this.clock = clock;
    // Whoever made the token wrote before we got it: what the master has now includes it.
    this.mark = new AtomicReference<>(new Mark(false, clock.nanos(), position, false));
  }

  /** A write has ended, well or not. */
  public void wrote() {
    wrote(0, false);
  }

  /**
   * Works like {@link #wrote()} for a call that began at this time.
   *
   * @param replicated whether replicas have its writes, and so all earlier ones
   */
  public void wrote(long start, boolean replicated) {
    long now = clock.nanos();
    mark.updateAndGet(
        known ->
            new Mark(
                true,
                known.written() && known.nanos() - now > 0 ? known.nanos() : now,
                null,
                replicated && (known.replicated() || known.nanos() - start < 0)));
  }

  /** Whether a strong read sees the session's writes without the master's offset. */
  boolean isReplicated() {
    return mark.get().replicated();
  }

  /** A connection of the master is lent: what it writes, and when, cannot be seen. */
  public void lend() {
    lent.incrementAndGet();
  }

  public void takeBack() {
    wrote();
    lent.decrementAndGet();
  }

  /** What is written on a lent connection cannot be seen. */
  @Override
  public boolean isOpen() {
    return lent.get() > 0;
  }

  @Override
  public boolean isStrict() {
    return true;
  }

  @Override
  public Need need(Need bounds, CommandArguments read) {
    Mark known = mark.get();
    if (known.written()) {
      return bounds.since(known.nanos());
    }
    return known.position() == null ? bounds : bounds.sinceOr(known.nanos(), known.position());
  }

  /** The position that it began with, if it has not written since; else {@code null}. */
  public Position untouched() {
    return mark.get().position();
  }

  public boolean hasWritten() {
    return mark.get().written() || isOpen();
  }
}
