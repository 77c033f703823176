package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.lag.Need;
import io.github.jedisfailover.internal.client.pool.connection.CommandListener;
import io.github.jedisfailover.internal.client.routing.CommandClassifier;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.JobsAndLocks;
import io.github.jedisfailover.internal.client.routing.KeyHashes;
import io.github.jedisfailover.internal.client.routing.WideWrites;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;

/**
 * What a program has done, and what it was told through Redis, its reads see: all that the master
 * had when their thread was there last, when one of their keys was changed last, and when a job, a
 * lock or a message came from Redis. A WATCH is a visit to the master like any other. Thread-safe.
 */
@NullMarked
public final class CausalReads implements ReadRequirement, CommandListener {
  /** Say nothing of anybody's data. */
  private static final Set<Command> ABOUT_THE_CONNECTION =
      EnumSet.of(
          Command.PING,
          Command.ECHO,
          Command.INFO,
          Command.ROLE,
          Command.TIME,
          Command.AUTH,
          Command.HELLO,
          Command.SELECT,
          Command.CLIENT,
          Command.COMMAND,
          Command.LASTSAVE,
          Command.RESET,
          Command.UNWATCH,
          Command.DISCARD);

  /** How exactly it is known when the master has answered: threads would share a line of memory. */
  private static final long HEARD_NANOS = 1_000_000;

  private final CommandClassifier classifier = new CommandClassifier();
  private final MonotonicClock clock;
  private final ThreadLocal<LastRead> footings = ThreadLocal.withInitial(LastRead::new);
  private volatile LastWriteTimes moments = new LastWriteTimes();
  private final AtomicLong heardAt;
  private final Supplier<FailoverConfig> settings;

  public CausalReads(MonotonicClock clock, Supplier<FailoverConfig> settings) {
    this.settings = settings;
    this.heardAt = new AtomicLong(clock.nanos());
    this.clock = clock;
  }

  /** Who writes to the same master has the same memory. No I/O. */
  public void use(NodeAddress master) {
    LastWriteTimes own = moments;
    LastWriteTimes shared = SharedWriteTimes.of(master, own);
    if (shared != own) {
      moments = shared;
      shared.add(own);
    }
  }

  /** Since when a replica must have all; {@link LastWriteTimes#NEVER} if any will do. */
  public long since(CommandArguments read) {
    if (settings.get().consistency() == Consistency.EVENTUAL) {
      return LastWriteTimes.NEVER;
    }
    long since = moments.seenBy(thisThread());
    List<Object> keys = read.getKeys();
    if (keys.isEmpty() || read.getCommand() == Command.SORT_RO) { // It may read any key.
      return LastWriteTimes.later(since, moments.lastChange());
    }
    for (int i = 0; i < keys.size(); i++) {
      since = LastWriteTimes.later(since, moments.lastChange(KeyHashes.of(keys.get(i))));
    }
    return since;
  }

  @Override
  public Need need(Need bounds, CommandArguments read) {
    long since = since(read);
    return since == LastWriteTimes.NEVER ? bounds : bounds.since(since);
  }

  /** Where this thread has read last; {@code null} if its reads may go back in time. */
  LastRead footing() {
    return isMonotonic() ? footings.get() : null;
  }

  boolean isMonotonic() {
    return settings.get().consistency() == Consistency.MONOTONIC;
  }

  /** {@link Thread#getId} is the application's to override. */
  static int thisThread() {
    return System.identityHashCode(Thread.currentThread());
  }

  /** A read is no reason for others: what it has seen may be older at a replica. */
  @Override
  public void ended(CommandArguments command, Object reply) {
    if (ABOUT_THE_CONNECTION.contains(command.getCommand())
        || classifier.classify(command) == CommandIntent.ANY_NODE) {
      return;
    }
    long now = clock.nanos(); // after the reply: what was done for it was done before
    if (reply != null && now - heardAt.get() > HEARD_NANOS) {
      heardAt.lazySet(now);
    }
    changed(command, now);
    moments.wasAtMaster(thisThread(), now);
    if (JobsAndLocks.isIn(command, reply) || WideWrites.contain(command)) {
      moments.heardNews(now);
    }
  }

  private void changed(CommandArguments command, long now) {
    List<Object> keys = command.getKeys();
    for (int i = 0; i < keys.size(); i++) {
      moments.changed(KeyHashes.of(keys.get(i)), now);
    }
    if (keys.isEmpty()) { // each argument may be one
      moments.changedAnything(now);
      for (Rawable argument : command) { // its name does no harm
        moments.changed(KeyHashes.of(argument), now);
      }
    }
  }

  @Override
  public void visited() {
    moments.wasAtMaster(thisThread(), clock.nanos());
  }

  /** A read has ended that went by another policy, such as that of a view or a session. */
  public void readElsewhere() {
    if (isMonotonic()) {
      visited();
    }
  }

  /** The master has answered. */
  void heard() {
    heardAt.lazySet(clock.nanos());
  }

  /** How long ago the master has answered anything, in nanoseconds. */
  long silence() {
    return clock.nanos() - heardAt.get();
  }

  /** What the sender of a message has done before is there to be read. */
  @Override
  public void heardNews() {
    moments.heardNews(clock.nanos());
  }

  @Override
  public boolean isOpen() {
    return false;
  }

  @Override
  public boolean isStrict() {
    return false;
  }
}
