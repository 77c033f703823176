package io.github.jedisfailover.acceptance.election;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Response;

/**
 * Checks that no read of a {@link ChaosApplication} misses an increment that any of them has
 * completed. All increment and read one counter. Thread-safe.
 */
final class ChaosCounter {
  static final String PREFIX = "counter ";

  private static final String KEY = "counter";
  private static final String SCRIPT = "return redis.call('GET', KEYS[1])";

  /** The value by the time at which its increment returned. */
  private final NavigableMap<Long, Long> increments = new TreeMap<>();

  private final List<Read> unchecked = new ArrayList<>();
  private long reads;
  private long failedReads;

  private record Read(String jvm, long beginNanos, long value) {}

  /** Increments the counter in an application, and prints the result. */
  static void increment(RedisFailoverClient client) {
    try {
      long value = client.incr(KEY);
      System.out.println(PREFIX + "incremented " + System.nanoTime() + " " + value);
    } catch (OutcomeUnknownException | NotAppliedException | MasterUnavailableException e) {
      System.out.println(PREFIX + "refused 0 0");
    }
  }

  /** Reads the counter in an application, in a way that depends on the turn. */
  static void read(RedisFailoverClient client, long turn) {
    long begin = System.nanoTime();
    try {
      Object value =
          switch ((int) (turn % 8)) {
            case 0 -> client.evalReadonly(SCRIPT, List.of(KEY), List.of());
            case 1 -> client.session().get(KEY);
            case 2 -> inPipeline(client);
            default -> client.get(KEY);
          };
      System.out.println(PREFIX + "read " + begin + " " + Objects.requireNonNullElse(value, 0));
    } catch (ReplicaUnavailableException | OutcomeUnknownException e) {
      System.out.println(PREFIX + "failed 0 0");
    }
  }

  private static String inPipeline(RedisFailoverClient client) {
    try (AbstractPipeline pipeline = client.pipelined()) {
      Response<String> value = pipeline.get(KEY);
      pipeline.sync();
      return value.get();
    }
  }

  /** Takes a line that an application has printed. */
  synchronized void note(String jvm, String line) {
    String[] words = line.split(" ");
    long nanos = Long.parseLong(words[2]);
    long value = Long.parseLong(words[3]);
    if ("incremented".equals(words[1])) {
      increments.put(nanos, value);
    } else if ("read".equals(words[1])) {
      unchecked.add(new Read(jvm, nanos, value));
    } else if ("failed".equals(words[1])) {
      failedReads++;
    }
  }

  /** Describes the stale reads among those since the last call. */
  synchronized List<String> staleReads() {
    NavigableMap<Long, Long> highest = new TreeMap<>();
    long value = 0;
    for (Map.Entry<Long, Long> increment : increments.entrySet()) {
      value = Math.max(value, increment.getValue());
      highest.put(increment.getKey(), value);
    }
    List<String> stale = new ArrayList<>();
    for (Read read : unchecked) {
      Map.Entry<Long, Long> before = highest.lowerEntry(read.beginNanos());
      if (before != null && read.value() < before.getValue()) {
        stale.add(read + " began after an increment had returned " + before.getValue());
      }
    }
    reads += unchecked.size();
    unchecked.clear();
    return stale;
  }

  synchronized long checkedReads() {
    return reads;
  }

  synchronized long failedReads() {
    return failedReads;
  }
}
