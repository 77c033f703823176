package io.github.jedisfailover.internal.client.pool.history;

import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.NullMarked;

/**
 * A Bloom filter of 512 KiB. It never forgets an entry. It mistakes other values for entries at a
 * rate of 0.01 % with 60,000 entries, 1.5 % with 400,000, and 20 % with a million. All bits of an
 * entry are in one word, so a lookup reads the memory once. Thread-safe.
 */
@NullMarked
final class KeyFilter {
  private static final int INDEX_BITS = 16;
  private static final int BITS_PER_ENTRY = 5;

  /** This many bits of a hash select one bit of a word. */
  private static final int POSITION_BITS = 6;

  private final AtomicLongArray words = new AtomicLongArray(1 << INDEX_BITS);

  void add(long entry) {
    long hash = mix(entry);
    words.accumulateAndGet(index(hash), bits(hash), (word, bits) -> word | bits);
  }

  boolean mayContain(long entry) {
    long hash = mix(entry);
    long bits = bits(hash);
    return (words.get(index(hash)) & bits) == bits;
  }

  private static int index(long hash) {
    return (int) (hash >>> (Long.SIZE - INDEX_BITS));
  }

  private static long bits(long hash) {
    long bits = 0;
    for (int i = 0; i < BITS_PER_ENTRY; i++) {
      bits |= 1L << ((hash >>> (i * POSITION_BITS)) & (Long.SIZE - 1));
    }
    return bits;
  }

  /** Applies the finalizer of SplitMix64, because similar keys have similar hashes. */
  private static long mix(long entry) {
    long hash = (entry ^ (entry >>> 30)) * 0xbf58476d1ce4e5b9L;
    hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
    return hash ^ (hash >>> 31);
  }
}
