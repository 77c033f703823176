package io.github.jedisfailover.acceptance.pools;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Sends reads and writes whose replies identify the call, some with very short timeouts. Each write
 * increments its own counter, so the final data shows how often it was applied.
 */
final class CheckedCaller implements Runnable {
  static final int CONSTANTS = 1_000;

  /** Each counter has two bits. The bits before the first hold a number that the reply echoes. */
  private static final int FIRST_COUNTER = 32;

  private final RedisFailoverClient client;
  private final List<UnifiedJedis> hasty;
  private final String key;
  private final Random dice;
  private final Map<String, LongAdder> sums;
  private final List<String> outcomes = new ArrayList<>();
  private volatile boolean stopping;

  /**
   * @param sums the count of each outcome, shared by all callers
   */
  CheckedCaller(RedisFailoverClient client, int number, Map<String, LongAdder> sums) {
    this.client = client;
    this.sums = sums;
    hasty =
        Stream.of(1, 5, 50)
            .<UnifiedJedis>map(millis -> client.within(Duration.ofMillis(millis)))
            .toList();
    key = "caller:" + number;
    dice = new Random(number);
  }

  @Override
  public void run() {
    while (!stopping) {
      UnifiedJedis redis = dice.nextInt(20) == 0 ? hasty.get(dice.nextInt(hasty.size())) : client;
      try {
        if (dice.nextInt(3) == 0) {
          outcomes.add(write(redis));
        } else {
          read(redis);
        }
      } catch (RuntimeException e) {
        count("WRONG: " + e);
      }
      Thread.interrupted();
      count("calls");
    }
  }

  void stop() {
    stopping = true;
  }

  private void count(String what) {
    sums.computeIfAbsent(what, w -> new LongAdder()).increment();
  }

  private void read(UnifiedJedis redis) {
    String one = "constant:" + dice.nextInt(CONSTANTS);
    String two = "constant:" + dice.nextInt(CONSTANTS);
    try {
      check(List.of(one, two), redis.mget(one, two));
    } catch (JedisDataException e) {
      throw e;
    } catch (JedisException e) {
      count("reads given up");
    }
  }

  private String write(UnifiedJedis redis) {
    long mark = dice.nextLong() >>> 2;
    String counter = "#" + (FIRST_COUNTER + outcomes.size());
    try {
      List<Long> reply =
          redis.bitfield(
              key, "SET", "u62", "0", "" + mark, "GET", "u62", "0", "INCRBY", "u2", counter, "1");
      check(List.of(mark, 1L), reply.subList(1, 3));
      return "confirmed";
    } catch (OutcomeUnknownException e) {
      return "unknown";
    } catch (JedisDataException e) {
      throw e;
    } catch (JedisException e) {
      return "refused";
    }
  }

  private void check(Object expected, Object reply) {
    if (!expected.equals(reply)) {
      count("WRONG: " + reply + " for " + expected);
    }
  }

  /** Compares the outcomes with the stored counters. Call it after the thread has exited. */
  void compareWithData() {
    byte[] stored = client.reading(ReadFrom.MASTER).get(SafeEncoder.encode(key));
    for (int i = 0; i < outcomes.size(); i++) {
      int place = FIRST_COUNTER + i;
      int times =
          stored == null || place / 4 >= stored.length
              ? 0
              : stored[place / 4] >> 6 - 2 * (place % 4) & 3;
      boolean wrong = times > (outcomes.get(i).equals("refused") ? 0 : 1);
      count((wrong ? "WRONG: " : "") + outcomes.get(i) + ", there " + times + " times");
    }
  }
}
