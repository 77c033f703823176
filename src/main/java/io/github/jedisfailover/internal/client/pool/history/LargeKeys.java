package io.github.jedisfailover.internal.client.pool.history;

import io.github.jedisfailover.internal.client.routing.SharedCommands;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * Remembers for ten minutes which keys had a large command or reply, so that their calls use the
 * pool. Keys with the same slot share an entry. Thread-safe.
 */
@NullMarked
public final class LargeKeys {
  private static final int SLOTS = 4_096;
  private static final long LARGE_NANOS = 600_000_000_000L;

  private volatile @Nullable AtomicLongArray largeUntil; // Null until a value is large.

  /** Records the keys of this command. */
  public void add(CommandArguments command, long now) {
    AtomicLongArray slots = largeUntil;
    if (slots == null) {
      slots = new AtomicLongArray(SLOTS);
      largeUntil = slots; // A key that a race loses is recorded by its next call.
    }
    for (int hash : SharedCommands.keyHashes(command)) {
      slots.set(Math.floorMod(hash, SLOTS), now + LARGE_NANOS | 1);
    }
  }

  /** Returns whether a key of this command was recorded recently. */
  public boolean concern(CommandArguments command, long now) {
    AtomicLongArray slots = largeUntil;
    if (slots == null) {
      return false;
    }
    for (int hash : SharedCommands.keyHashes(command)) {
      long until = slots.get(Math.floorMod(hash, SLOTS));
      if (until != 0 && until - now > 0) {
        return true;
      }
    }
    return false;
  }
}
