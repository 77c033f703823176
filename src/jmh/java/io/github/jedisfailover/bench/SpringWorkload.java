package io.github.jedisfailover.bench;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.data.redis.core.SessionCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** Typical requests of a Spring application. Each uses a random key, and checks its replies. */
enum SpringWorkload {
  /** Four of five requests are a {@code GET} of 100 bytes, and the others a {@code SET}. */
  CACHE(SpringWorkload::cache),
  /** A script increments a counter that expires. */
  LIMITER(SpringWorkload::limiter),
  /** Four of five requests read the top ten of a sorted set, and the others raise a score. */
  RANKING(SpringWorkload::ranking),
  /** {@code HGETALL} of eight fields, {@code HSET} and {@code EXPIRE} follow each other. */
  SESSION(SpringWorkload::session),
  /** A {@code GET} returns 20 kB. */
  PAGE(SpringWorkload::page),
  /** A pipeline has eight {@code GET} and two {@code SET}. */
  PIPELINE(SpringWorkload::pipeline),
  /** {@code MULTI} and {@code EXEC} enclose a {@code SET} and a {@code GET}. */
  TRANSACTION(SpringWorkload::transaction);

  private static final int KEYS = 1_000;
  private static final int FIELDS = 8;
  private static final int TOP = 10;
  private static final int PIPELINED = 10;
  private static final int ONE_WRITE_IN = 5;
  private static final String BOARD = "board";
  static final String VALUE = "v".repeat(100);
  private static final String LARGE_VALUE = "p".repeat(20_000);
  static final Duration TIME_TO_LIVE = Duration.ofHours(1);
  private static final RedisScript<Long> COUNT =
      RedisScript.of(
          """
          local count = redis.call('INCR', KEYS[1])
          if count == 1 then redis.call('PEXPIRE', KEYS[1], 60000) end
          return count
          """,
          Long.class);

  /** Returns whether the replies were correct. */
  private final BiPredicate<StringRedisTemplate, Integer> request;

  SpringWorkload(BiPredicate<StringRedisTemplate, Integer> request) {
    this.request = request;
  }

  /** Writes the data of all workloads. */
  static void prepare(Jedis master) {
    Map<String, String> session =
        IntStream.range(0, FIELDS).boxed().collect(Collectors.toMap(i -> "field" + i, i -> VALUE));
    try (Pipeline pipeline = master.pipelined()) {
      for (int key = 0; key < KEYS; key++) {
        pipeline.set("value:" + key, VALUE);
        pipeline.set("page:" + key, LARGE_VALUE);
        pipeline.hset("session:" + key, session);
        pipeline.zadd(BOARD, key, "player" + key);
      }
    }
  }

  void request(StringRedisTemplate template) {
    if (!request.test(template, ThreadLocalRandom.current().nextInt(KEYS))) {
      throw new IllegalStateException("A request of " + this + " received a wrong reply");
    }
  }

  /** Returns true for one request in five. */
  static boolean writes() {
    return ThreadLocalRandom.current().nextInt(ONE_WRITE_IN) == 0;
  }

  private static boolean cache(StringRedisTemplate template, int key) {
    if (writes()) {
      template.opsForValue().set("value:" + key, VALUE, TIME_TO_LIVE);
      return true;
    }
    return VALUE.equals(template.opsForValue().get("value:" + key));
  }

  private static boolean limiter(StringRedisTemplate template, int key) {
    return template.execute(COUNT, List.of("rate:" + key)) > 0;
  }

  private static boolean ranking(StringRedisTemplate template, int key) {
    return writes()
        ? template.opsForZSet().incrementScore(BOARD, "player" + key, 1) > key
        : template.opsForZSet().reverseRange(BOARD, 0, TOP - 1).size() == TOP;
  }

  private static boolean session(StringRedisTemplate template, int key) {
    String session = "session:" + key;
    int fields = template.opsForHash().entries(session).size();
    template.opsForHash().put(session, "field0", VALUE);
    return template.expire(session, TIME_TO_LIVE) && fields == FIELDS;
  }

  private static boolean page(StringRedisTemplate template, int key) {
    return LARGE_VALUE.equals(template.opsForValue().get("page:" + key));
  }

  private static boolean pipeline(StringRedisTemplate template, int first) {
    List<Object> replies =
        template.executePipelined(
            new SessionCallback<Object>() {
              @Override
              public <K, V> Object execute(RedisOperations<K, V> bound) {
                for (int i = 0; i < PIPELINED; i++) {
                  String key = "value:" + (first + i) % KEYS;
                  if (i % ONE_WRITE_IN == 0) {
                    template.opsForValue().set(key, VALUE);
                  } else {
                    template.opsForValue().get(key);
                  }
                }
                return null;
              }
            });
    return replies.size() == PIPELINED && VALUE.equals(replies.get(PIPELINED - 1));
  }

  private static boolean transaction(StringRedisTemplate template, int key) {
    List<Object> replies =
        template.execute(
            new SessionCallback<List<Object>>() {
              @Override
              public <K, V> List<Object> execute(RedisOperations<K, V> bound) {
                template.multi();
                template.opsForValue().set("value:" + key, VALUE);
                template.opsForValue().get("value:" + key);
                return template.exec();
              }
            });
    return replies.equals(List.of(true, VALUE));
  }
}
