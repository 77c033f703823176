package io.github.jedisfailover.bench;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.ToIntBiFunction;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** The requests of {@link SpringLatency}. Each uses a random key, and checks its replies. */
enum PacedWorkload {
  /** Four of five requests are a {@code GET} of 100 bytes, and the others a {@code SET}. */
  CACHE(PacedWorkload::cache),
  /** Sends {@code HGETALL}, {@code GET} and {@code HSET}. */
  SESSION(PacedWorkload::session),
  /** Runs a rate limiter's script, and then the commands of {@link #SESSION}. */
  WEB(PacedWorkload::web),
  /** Four of five requests are a {@code GET}, and the others lock a new key with {@code SET NX}. */
  LOCKS(PacedWorkload::locks);

  /** The read commands of all workloads, as {@code INFO commandstats} names them. */
  static final List<String> READ_COMMANDS = List.of("get", "hgetall");

  /** With few keys, nearly every read would follow a recent write of its key. */
  private static final String VALUE = "v".repeat(100);

  private static final int KEYS = 50_000;

  private static final Map<String, String> ATTRIBUTES = Map.of("user", VALUE, "cart", VALUE);
  private static final Duration LEASE = Duration.ofSeconds(1);

  /** The counter does not expire, so that each request causes the same number of commands. */
  private static final RedisScript<Long> COUNT =
      RedisScript.of("return redis.call('INCR', KEYS[1])", Long.class);

  private final ToIntBiFunction<StringRedisTemplate, Integer> request;

  PacedWorkload(ToIntBiFunction<StringRedisTemplate, Integer> request) {
    this.request = request;
  }

  static PacedWorkload named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT));
  }

  /** Writes the data of all workloads. */
  static void prepare(Jedis master) {
    try (Pipeline pipeline = master.pipelined()) {
      for (int key = 0; key < KEYS; key++) {
        pipeline.set("value:" + key, VALUE);
        pipeline.hset("session:" + key, ATTRIBUTES);
      }
    }
  }

  /** Sends one request, and returns the number of its read commands. */
  int request(StringRedisTemplate template) {
    return request.applyAsInt(template, ThreadLocalRandom.current().nextInt(KEYS));
  }

  private static int cache(StringRedisTemplate template, int key) {
    if (!writes()) {
      return get(template, key);
    }
    template.opsForValue().set("value:" + key, VALUE, Duration.ofHours(1));
    return 0;
  }

  private static int session(StringRedisTemplate template, int key) {
    String session = "session:" + key;
    check("HGETALL", ATTRIBUTES.equals(template.opsForHash().entries(session)));
    int reads = 1 + get(template, key);
    template.opsForHash().put(session, "cart", VALUE);
    return reads;
  }

  private static int web(StringRedisTemplate template, int key) {
    check("The script", template.execute(COUNT, List.of("rate:" + key)) > 0);
    return session(template, key);
  }

  private static int locks(StringRedisTemplate template, int key) {
    if (!writes()) {
      return get(template, key);
    }
    String lock = "lock:" + ThreadLocalRandom.current().nextLong();
    check("SET NX", template.opsForValue().setIfAbsent(lock, "owner", LEASE));
    return 0;
  }

  private static int get(StringRedisTemplate template, int key) {
    check("GET", VALUE.equals(template.opsForValue().get("value:" + key)));
    return 1;
  }

  private static void check(String command, boolean correct) {
    if (!correct) {
      throw new IllegalStateException(command + " received a wrong reply");
    }
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  private static boolean writes() {
    return ThreadLocalRandom.current().nextInt(Workload.ONE_WRITE_IN) == 0;
  }
}
