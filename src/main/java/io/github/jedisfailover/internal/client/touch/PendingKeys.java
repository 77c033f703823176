package io.github.jedisfailover.internal.client.touch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The keys that were read since the last batch, in a hash table of a fixed size. Thread-safe and
 * lock-free. A popular key causes no writes once its count is full, so its readers do not contend.
 *
 * <p>If keys compete for a slot, one that is read repeatedly wins. Among the others the greater
 * hash wins, whatever the order of the reads. The hash changes with each batch, so that no key
 * always loses.
 */
@NullMarked
final class PendingKeys {
  static final int SLOTS = 1 << 14;
  static final int MAX_READS = 16;
  static final int MAX_KEY_BYTES = 16 << 10;

  /** Longer keys share {@link #LONG_KEYS_BYTES}, so that they cannot use up the others' memory. */
  static final int SHORT_KEY_BYTES = 128;

  static final int LONG_KEYS_BYTES = 2 << 20;

  private static final int PROBES = 8;
  private static final int FNV_PRIME = 0x01000193;
  private static final int GOLDEN_RATIO = 0x9E3779B9;

  private final AtomicReferenceArray<@Nullable Key> slots = new AtomicReferenceArray<>(SLOTS);
  private final AtomicInteger longKeysBytes = new AtomicInteger();
  private final AtomicInteger salt = new AtomicInteger();

  /** A key and its reads. The counts are not synchronized, because a lost update is harmless. */
  static final class Key {
    final int database;
    final byte[] name;
    int reads;
    private final int hash;
    private int lastRival;

    private Key(int database, byte[] name, int hash, int reads) {
      this.database = database;
      this.name = name;
      this.hash = hash;
      this.reads = reads;
    }
  }

  /** Counts one read, unless a bound drops it. The caller may reuse the array. */
  void add(int database, byte[] name) {
    if (name.length > MAX_KEY_BYTES) {
      return;
    }
    int hash = hash(database, name);
    for (int probe = 0; probe < PROBES; probe++) {
      int slot = (hash + probe) & (SLOTS - 1);
      Key key = slots.get(slot);
      if (key == null) {
        if (!reserve(name)
            || slots.compareAndSet(slot, null, new Key(database, name.clone(), hash, 1))) {
          return;
        }
      } else if (key.hash == hash && key.database == database && Arrays.equals(key.name, name)) {
        if (key.reads < MAX_READS) {
          key.reads++;
        }
        return;
      }
    }
    compete(database, name, hash);
  }

  private void compete(int database, byte[] name, int hash) {
    int slot = hash & (SLOTS - 1);
    Key holder = slots.get(slot);
    if (holder == null || holder.reads > 1) {
      return;
    }
    boolean repeated = holder.lastRival == hash;
    holder.lastRival = hash;
    if ((repeated || hash > holder.hash) && reserve(name)) {
      slots.compareAndSet(slot, holder, new Key(database, name.clone(), hash, repeated ? 2 : 1));
    }
  }

  private boolean reserve(byte[] name) {
    return name.length <= SHORT_KEY_BYTES
        || longKeysBytes.get() < LONG_KEYS_BYTES
            && longKeysBytes.addAndGet(name.length) <= LONG_KEYS_BYTES;
  }

  private int hash(int database, byte[] name) {
    int hash = salt.get() + database;
    for (byte b : name) {
      hash = (hash ^ b) * FNV_PRIME;
    }
    hash = (hash ^ hash >>> 16) * GOLDEN_RATIO;
    return hash ^ hash >>> 16;
  }

  /** Removes and returns all keys. A key that is added meanwhile is in this batch or the next. */
  List<Key> drain() {
    List<Key> keys = new ArrayList<>();
    for (int slot = 0; slot < SLOTS; slot++) {
      Key key = slots.get(slot) == null ? null : slots.getAndSet(slot, null);
      if (key != null) {
        keys.add(key);
      }
    }
    salt.addAndGet(GOLDEN_RATIO);
    longKeysBytes.set(0);
    return keys;
  }
}
