package io.github.jedisfailover.internal.client.pool.history;

import io.github.jedisfailover.internal.client.routing.KeyHashes;
import io.github.jedisfailover.internal.client.routing.SharedCommands;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * Remembers for ten to twenty minutes which keys had a large command or reply, so that their calls
 * use the pool. Too many entries send further calls to the pool, and never a large key back to the
 * shared connection. Thread-safe.
 *
 * <p>Two {@link KeyFilter}s are consulted, so a constant load can double their rate of mistakes.
 *
 * <p>A large reply for several keys may consist of small values. It therefore affects only calls of
 * the same command with a similar number of keys, at least one of which it has named. Likewise, the
 * large replies of a pipeline or transaction affect only others with a similar number of commands.
 */
@NullMarked
public final class LargeKeys {
  private static final long PERIOD_NANOS = 600_000_000_000L;

  /** The scope of an entry that affects every command for its key. */
  private static final int ALL_COMMANDS = 0;

  // Null unless a value was large recently.
  private final AtomicReference<@Nullable Generation> newest = new AtomicReference<>();

  /** Its filter takes entries for one period, and is consulted for two. */
  private record Generation(long start, KeyFilter keys, @Nullable Generation previous) {
    boolean hasExpired(long now) {
      return now - start >= 2 * PERIOD_NANOS;
    }

    boolean contains(long entry, long now) {
      return !hasExpired(now)
          && (keys.mayContain(entry) || previous != null && previous.contains(entry, now));
    }
  }

  /** Records the keys of this command. */
  public void add(CommandArguments command, long now) {
    add(List.of(command), now);
  }

  /** Records the keys of commands that were sent together. */
  public void add(List<CommandArguments> commands, long now) {
    KeyFilter keys = filterAt(now);
    for (CommandArguments command : commands) {
      int[] hashes = SharedCommands.keyHashes(command);
      int scope = commands.size() > 1 ? scope(commands) : scope(command, hashes.length);
      for (int hash : hashes) {
        keys.add(entry(scope, hash));
      }
    }
  }

  /** Returns whether a recent entry applies to this command. */
  public boolean concern(CommandArguments command, long now) {
    return concern(List.of(command), now);
  }

  /** Returns whether a recent entry applies to these commands, or to one of them. */
  public boolean concern(List<CommandArguments> commands, long now) {
    Generation recent = newest.get();
    if (recent == null) {
      return false;
    }
    if (recent.hasExpired(now)) {
      newest.compareAndSet(recent, null);
      return false;
    }
    for (CommandArguments command : commands) {
      int[] hashes = SharedCommands.keyHashes(command);
      int scope = scope(command, hashes.length);
      for (int hash : hashes) {
        if (recent.contains(entry(ALL_COMMANDS, hash), now)
            || scope != ALL_COMMANDS && recent.contains(entry(scope, hash), now)
            || commands.size() > 1 && recent.contains(entry(scope(commands), hash), now)) {
          return true;
        }
      }
    }
    return false;
  }

  private KeyFilter filterAt(long now) {
    while (true) {
      Generation last = newest.get();
      if (last != null && now - last.start() < PERIOD_NANOS) {
        return last.keys();
      }
      Generation kept = last == null ? null : new Generation(last.start(), last.keys(), null);
      newest.compareAndSet(last, new Generation(now, new KeyFilter(), kept));
    }
  }

  /** Numbers of keys are similar if they lie between the same powers of two. */
  private static int scope(CommandArguments command, int keys) {
    return keys <= 1
        ? ALL_COMMANDS
        : KeyHashes.of(command.getCommand()) * Integer.SIZE + Integer.numberOfLeadingZeros(keys);
  }

  private static int scope(List<CommandArguments> batch) {
    return -Integer.numberOfLeadingZeros(batch.size());
  }

  private static long entry(int scope, int keyHash) {
    return ((long) scope << Integer.SIZE) | Integer.toUnsignedLong(keyHash);
  }
}
