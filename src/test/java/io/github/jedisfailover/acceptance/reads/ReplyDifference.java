package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The known reasons for which a synchronized replica's reply differs from the master's. Each has
 * the strongest comparison that still holds.
 */
enum ReplyDifference {
  /** The replies are equal. */
  NONE {
    @Override
    void check(Replies replies) {
      assertThat(replies.ofReplica).isEqualTo(replies.ofMaster);
    }
  },

  /** Each process seeds its hash tables at random. The elements are the same. */
  ORDER {
    @Override
    void check(Replies replies) {
      assertThat(sorted(replies.elements(replies.ofReplica)))
          .isEqualTo(sorted(replies.elements(replies.ofMaster)));
    }
  },

  /** The command chooses at random. It returns as many elements, and the master has them all. */
  RANDOM {
    @Override
    void check(Replies replies) {
      List<String> all = new ArrayList<>(replies.words);
      boolean mayRepeat = all.size() > 2 && all.get(2).startsWith("-");
      if (all.size() == 1) {
        all = List.of("KEYS", "*");
      } else if (all.size() == 2) {
        all.add(ALL);
      } else {
        all.set(2, ALL);
      }
      replies.checkChosenFrom(all);
      if (!mayRepeat) {
        assertThat(replies.elements(replies.ofReplica)).doesNotHaveDuplicates();
      }
    }
  },

  /** Time passes between the two reads. The codes for a missing key or TTL are the same. */
  REMAINING_TIME {
    @Override
    void check(Replies replies) {
      long unit = replies.words.get(0).endsWith("PTTL") ? 1 : 1000;
      List<?> earlier = list(replies.ofReplica);
      List<?> later = list(replies.ofMaster);
      assertThat(earlier).hasSameSizeAs(later);
      for (int i = 0; i < later.size(); i++) {
        long left = (Long) later.get(i);
        long passed = left < 0 ? 0 : replies.elapsedMillis / unit + 1;
        assertThat((Long) earlier.get(i)).isBetween(left, left + passed);
      }
    }
  },

  /**
   * {@code DUMP} serializes the encoding, the order of a hash table, and the state of consumer
   * groups. Both payloads restore to the same value.
   */
  SERIALIZATION {
    @Override
    void check(Replies replies) {
      assertThat(replies.ofReplica).isNotNull();
      List<String> digest = List.of("DEBUG", "DIGEST-VALUE", replies.words.get(1));
      assertThat(replies.afterRestoring(replies.words.get(1), replies.ofReplica, digest))
          .isEqualTo(replies.afterRestoring(replies.words.get(1), replies.ofMaster, digest));
    }
  },

  /**
   * A value's representation depends on its history, which a full synchronization or a rewritten
   * command does not preserve. One of the nodes has that of a newly loaded value.
   */
  ENCODING {
    @Override
    void check(Replies replies) {
      String key = replies.words.get(2);
      Object payload = replies.master.send("DUMP " + key);
      assertThat(replies.ofReplica).isNotNull();
      assertThat(replies.afterRestoring(key, payload, replies.words))
          .isIn(replies.ofReplica, replies.ofMaster);
    }
  },

  /**
   * {@code PFCOUNT} caches its result in bytes 8 to 15 of the HyperLogLog, and a replica does that
   * only in its own copy. All other bytes are equal.
   */
  CACHED_CARDINALITY {
    @Override
    void check(Replies replies) {
      assertThat(new StringBuilder((String) replies.ofReplica).delete(8, 16))
          .hasToString(new StringBuilder((String) replies.ofMaster).delete(8, 16).toString());
    }
  },

  /**
   * A replica runs {@code SORT set BY pattern ALPHA STORE} itself, and leaves members with equal
   * weights in the order of its own hash table. The stored list has the same elements.
   */
  STORED_TIES {
    @Override
    void check(Replies replies) {
      ORDER.check(replies);
    }
  },

  /** Redis 8.0.2 replicates {@code HINCRBYFLOAT} as {@code HSET}, which removes the field's TTL. */
  LOST_FIELD_TTL {
    @Override
    void check(Replies replies) {
      boolean affected = replies.master.isAtLeast("7.4") && !replies.master.isAtLeast("8.2");
      assertThat(replies.ofReplica).isEqualTo(affected ? List.of(-1L) : replies.ofMaster);
    }
  },

  /** The compact encoding of a sorted set stores the score -0 as 0. */
  SIGN_OF_ZERO {
    @Override
    void check(Replies replies) {
      assertThat(replies.ofReplica).hasToString(replies.ofMaster.toString().replace("-0", "0"));
    }
  },

  /** Some fields describe the process's data structure. Those that describe the data are equal. */
  INTERNAL_STATISTICS {
    private final Set<String> internal =
        Set.of(
            "dense-slices", "sparse-slices", "avg-dense-size", "avg-dense-fill", "avg-sparse-size");

    @Override
    void check(Replies replies) {
      assertThat(ofData(replies.ofReplica)).isEqualTo(ofData(replies.ofMaster));
    }

    private List<List<?>> ofData(Object reply) {
      return groups(reply, 2).stream().filter(f -> !internal.contains(f.get(0))).toList();
    }
  },

  /**
   * Until the master deletes them, a replica's {@code HRANDFIELD} can return expired fields, and
   * {@code PFCOUNT} of Redis 6.2 counts an expired key. The reply was correct before the expiry.
   */
  EXPIRED_DATA {
    @Override
    void check(Replies replies) {
      String original = replies.words.get(1).substring(OVERDUE.length());
      if (replies.words.get(0).equals("PFCOUNT")) {
        assertThat(replies.ofReplica).isEqualTo(replies.ofMasterFor(original));
      } else {
        Object fields = replies.master.send("HGETALL " + original);
        int width = replies.words.contains("WITHVALUES") ? 2 : 1;
        assertThat(replies.elements(replies.ofReplica))
            .isSubsetOf(groups(fields, 2).stream().<List<?>>map(f -> f.subList(0, width)).toList());
      }
    }
  };

  /** A key with this prefix is a copy of the key without it, but has expired data. */
  static final String OVERDUE = "overdue-";

  /** A count that exceeds the size of every collection. */
  private static final String ALL = "100000";

  /** Throws an {@link AssertionError} if this reason does not explain the unequal replies. */
  abstract void check(Replies replies);

  /**
   * The replies to one command. The replica was read first.
   *
   * @param elapsedMillis the longest time by which a remaining TTL can have decreased in between
   * @param scratch a server outside the group, on which payloads are restored
   */
  record Replies(
      List<String> words,
      Object ofReplica,
      Object ofMaster,
      long elapsedMillis,
      ParityNode master,
      ParityNode scratch) {

    /** Splits a reply into elements, and keeps each together with its value or score. */
    private List<List<?>> elements(Object reply) {
      boolean pairs = !Collections.disjoint(words, Set.of("HGETALL", "WITHVALUES", "WITHSCORES"));
      return groups(reply, pairs ? 2 : 1);
    }

    private void checkChosenFrom(List<String> readOfAll) {
      Set<List<?>> all = new HashSet<>(elements(master.send(readOfAll)));
      assertThat(elements(ofReplica)).hasSameSizeAs(elements(ofMaster)).allMatch(all::contains);
    }

    private Object ofMasterFor(String otherKey) {
      List<String> read = new ArrayList<>(words);
      read.set(1, otherKey);
      return master.send(read);
    }

    private Object afterRestoring(String key, Object payload, List<String> read) {
      scratch.send(List.of("RESTORE", key, "0", (String) payload, "REPLACE"));
      return scratch.send(read);
    }
  }

  private static List<?> list(Object reply) {
    if (reply instanceof List<?> elements) {
      return elements;
    }
    return reply == null ? List.of() : List.of(reply);
  }

  private static List<List<?>> groups(Object reply, int size) {
    List<?> flat = list(reply);
    return IntStream.iterate(0, i -> i < flat.size(), i -> i + size)
        .<List<?>>mapToObj(i -> flat.subList(i, i + size))
        .toList();
  }

  private static List<String> sorted(List<List<?>> elements) {
    return elements.stream().map(Object::toString).sorted().toList();
  }
}
