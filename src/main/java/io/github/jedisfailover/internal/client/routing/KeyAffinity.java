package io.github.jedisfailover.internal.client.routing;

import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/**
 * Assigns a read to a node by its key, if the order of its reply depends on the server process.
 * Each process seeds its hash tables differently, so repeated reads of an unchanged key keep their
 * order only on one node. A search is assigned by its index and its query, so that one node serves
 * all its pages, and the searches of one index are still spread. Pure.
 */
@NullMarked
public final class KeyAffinity {
  /** Any node returns the same reply. */
  public static final int NONE = -1;

  private static final int FIRST_SCRIPT_KEY = 3;
  private static final int FIRST_QUERY = 2;
  private static final int FNV_BASIS = 0x811c9dc5;
  private static final int FNV_PRIME = 0x01000193;

  private KeyAffinity() {}

  /**
   * Returns a hash of the read's first key that is not negative, or {@link #NONE}. It is computed
   * from the bytes that are sent, so all JVMs and all forms of a command agree.
   */
  public static int of(CommandArguments read) {
    long traits = CommandTraits.of(read.getCommand());
    if (Trait.SEARCH.isIn(traits) && read.size() > FIRST_QUERY) {
      // FT.HYBRID has the word SEARCH before its query.
      boolean hybrid = "FT.HYBRID".equals(CommandNames.upper(read.getCommand()));
      int query = Math.min(hybrid ? FIRST_QUERY + 1 : FIRST_QUERY, read.size() - 1);
      return finish(add(add(FNV_BASIS, read, 1), read, query));
    }
    int key = keyIndex(read, traits);
    return key > 0 && key < read.size() ? finish(add(FNV_BASIS, read, key)) : NONE;
  }

  private static int keyIndex(CommandArguments read, long traits) {
    if (Trait.SCRIPT.isIn(traits)) {
      return hasKeys(read) ? FIRST_SCRIPT_KEY : 0;
    }
    return Trait.HASH_ORDERED_READ.isIn(traits)
            || Trait.NODE_DEPENDENT_READ.isIn(traits)
            || Trait.SORTING_READ.isIn(traits) && hasBy(read)
        ? 1
        : 0;
  }

  private static boolean hasKeys(CommandArguments script) {
    if (script.size() <= FIRST_SCRIPT_KEY) {
      return false;
    }
    byte[] count = CommandNames.at(script, FIRST_SCRIPT_KEY - 1).getRaw();
    return count.length != 1 || count[0] != '0';
  }

  private static boolean hasBy(CommandArguments sort) {
    for (int i = 2; i < sort.size(); i++) {
      byte[] word = CommandNames.at(sort, i).getRaw();
      if (word.length == 2
          && Character.toUpperCase(word[0]) == 'B'
          && Character.toUpperCase(word[1]) == 'Y') {
        return true;
      }
    }
    return false;
  }

  /** Continues an FNV-1a hash with one argument. */
  private static int add(int start, CommandArguments read, int index) {
    int hash = start;
    for (byte b : CommandNames.at(read, index).getRaw()) {
      hash = (hash ^ Byte.toUnsignedInt(b)) * FNV_PRIME;
    }
    return hash;
  }

  /** MurmurHash3's finalizer spreads numbered keys over any number of nodes. */
  private static int finish(int fnv) {
    int hash = fnv;
    hash = (hash ^ hash >>> 16) * 0x85ebca6b;
    hash = (hash ^ hash >>> 13) * 0xc2b2ae35;
    return (hash ^ hash >>> 16) & Integer.MAX_VALUE;
  }
}
