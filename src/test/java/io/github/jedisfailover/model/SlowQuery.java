package io.github.jedisfailover.model;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;

/** Reads that keep a server busy for a time that grows with their size. */
enum SlowQuery {
  /** An expensive read. Its size is the number of milliseconds for which the script loops. */
  EVAL_RO,
  /** A read of variable cost. Its size is the number of lookups, which each scan a listpack. */
  ZMSCORE,
  /** A small request of variable cost with a large reply. Its size is the number of scores. */
  ZRANGE;

  private static final String KEY = "slow";
  private static final int MEMBERS = 2_000;

  /** Redis 7.0 needs about half a second to format this many scores. */
  private static final int RANGE_MEMBERS = 300_000;

  /** The client does not regard a read with this many arguments as small. */
  private static final int FEWEST_LOOKUPS = 4_000;

  private static final String SCRIPT =
      """
      local start = redis.call('TIME')
      local now
      repeat now = redis.call('TIME')
      until (now[1] - start[1]) * 1000000 + now[2] - start[2] >= 1000 * ARGV[1]
      return tonumber(ARGV[2])
      """;

  /**
   * Writes the data, and returns the size with which the read takes about the given time. The size
   * of a range is fixed, which bounds the memory.
   */
  int prepare(RedisGroup group, int millis) {
    if (this == EVAL_RO) {
      return millis;
    }
    if (this == ZRANGE) {
      try (Jedis master = Endpoints.connect(group.master().address())) {
        for (int first = 0; first < RANGE_MEMBERS; first += MEMBERS) {
          master.zadd(
              KEY,
              IntStream.range(first, first + MEMBERS)
                  .boxed()
                  .collect(Collectors.toMap(i -> "member" + i, i -> i + 0.1)));
        }
      }
      return RANGE_MEMBERS;
    }
    for (RedisNode node : group.nodes()) {
      FaultInjector.operate(
          node, "CONFIG", "SET", "zset-max-listpack-entries", Integer.toString(MEMBERS));
    }
    try (Jedis master = Endpoints.connect(group.master().address())) {
      master.zadd(
          KEY,
          IntStream.range(0, MEMBERS)
              .boxed()
              .collect(Collectors.toMap(i -> "member" + i, Integer::doubleValue)));
      long start = System.nanoTime();
      master.zmscore(KEY, members(FEWEST_LOOKUPS, 0));
      long nanosEach = (System.nanoTime() - start) / FEWEST_LOOKUPS;
      return (int) Math.max(FEWEST_LOOKUPS, TimeUnit.MILLISECONDS.toNanos(millis) / nanosEach);
    }
  }

  /** Reads once. The correct result is the caller's number. A range is never pipelined. */
  int read(UnifiedJedis jedis, boolean pipelined, int size, int caller) {
    if (this == ZRANGE) {
      return (int) jedis.zrangeWithScores(KEY, caller, caller + size).get(0).getScore();
    }
    List<String> arguments = List.of(Integer.toString(size), Integer.toString(caller));
    if (!pipelined) {
      return numberIn(
          this == EVAL_RO
              ? jedis.evalReadonly(SCRIPT, List.of(KEY), arguments)
              : jedis.zmscore(KEY, members(size, caller)));
    }
    try (AbstractPipeline pipeline = jedis.pipelined()) {
      Response<?> response =
          this == EVAL_RO
              ? pipeline.evalReadonly(SCRIPT, List.of(KEY), arguments)
              : pipeline.zmscore(KEY, members(size, caller));
      pipeline.sync();
      return numberIn(response.get());
    }
  }

  /** Counts the runs. Unlike {@link RedisNode#calls}, this waits for a node that is still busy. */
  long runsAt(RedisNode node) {
    try (Jedis jedis = Endpoints.connect(node.address())) {
      Matcher calls =
          Pattern.compile("cmdstat_" + name().toLowerCase(Locale.ROOT) + ":calls=(\\d+)")
              .matcher(jedis.info("commandstats"));
      return calls.find() ? Long.parseLong(calls.group(1)) : 0;
    }
  }

  private static String[] members(int size, int caller) {
    String[] members = Collections.nCopies(size + 1, "absent").toArray(String[]::new);
    members[0] = "member" + caller;
    return members;
  }

  private static int numberIn(Object reply) {
    return ((Number) (reply instanceof List<?> list ? list.get(0) : reply)).intValue();
  }
}
