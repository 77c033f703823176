package io.github.jedisfailover.model;

import io.github.jedisfailover.FailoverSession;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.RoutedJedis;
import io.github.jedisfailover.SessionToken;
import io.github.jedisfailover.testing.RedisNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.commands.JedisCommands;

/** Writes rising versions to its own keys and reads them in one style. Not thread-safe. */
final class VersionReader {
  private static final String FIELD = "version";

  private final ReadStyle style;
  private final RedisFailoverClient client;
  private final String key;
  private final boolean usesPool;
  private Session calls;
  private long version;
  private long writtenAt;

  VersionReader(ReadStyle style, RedisFailover failover, String key, boolean usesPool) {
    this.usesPool = usesPool;
    this.style = style;
    this.key = key;
    client = failover.failoverClient();
    UnifiedJedis jedis =
        style.demand() == ReadStyle.Demand.SESSION
            ? withPolicy(client.session())
            : switch (style.entry()) {
              case FAILOVER_CLIENT -> client;
              case VIEW -> client.reading(style.policy());
              case REDIS_CLIENT -> failover.redisClient();
            };
    calls = sessionOn(jedis);
  }

  /** An object of {@code asPool()} holds no connection, so the reader keeps it. */
  private Session sessionOn(UnifiedJedis jedis) {
    return usesPool && jedis instanceof RoutedJedis routed
        ? BorrowingSession.keeping(routed.asPool().getResource())
        : new UnifiedSession(jedis);
  }

  private FailoverSession withPolicy(FailoverSession session) {
    return style.entry() == ReadStyle.Entry.VIEW ? session.reading(style.policy()) : session;
  }

  ReadStyle style() {
    return style;
  }

  RedisFailoverClient client() {
    return client;
  }

  /** Writes the next version through the client. */
  void write() {
    String next = Long.toString(++version);
    switch (style.query()) {
      case GET, MGET -> calls.commands().set(key, next);
      case HGET, HGETALL -> calls.commands().hset(key, FIELD, next);
    }
    writtenAt = System.nanoTime();
  }

  /** Writes the next version as another process would, unknown to the client. */
  void writeAt(RedisNode master) {
    String next = Long.toString(++version);
    switch (style.query()) {
      case GET, MGET -> FaultInjector.operate(master, "SET", key, next);
      case HGET, HGETALL -> FaultInjector.operate(master, "HSET", key, FIELD, next);
    }
    writtenAt = System.nanoTime();
  }

  /** Continues the session of another process, if this reader uses sessions. */
  void receive(SessionToken token) {
    if (style.demand() == ReadStyle.Demand.SESSION) {
      calls = sessionOn(withPolicy(client.session(token)));
    }
  }

  /** Lets the last write become older than the maximum lag, so that a read must see it. */
  void outlastMaxLag() {
    style
        .policy()
        .maxLag()
        .map(lag -> lag.minusNanos(System.nanoTime() - writtenAt))
        .ifPresent(left -> Waiting.hold((int) left.toMillis() + 1));
  }

  /** Reads once, and returns a violation if a reply is not a version that the style allows. */
  Optional<Violation> read() {
    List<String> replies = style.pipelined() == 0 ? List.of(Replies.text(single())) : pipeline();
    long lowest = style.demand() == ReadStyle.Demand.NONE ? 1 : version;
    String detail =
        "%s was read as %s after version %d by %s".formatted(key, replies, version, style);
    if (!replies.stream().allMatch(r -> r.matches("\\d+") && Long.parseLong(r) <= version)) {
      return Optional.of(new Violation(Violation.Kind.FOREIGN_REPLY, detail));
    }
    return replies.stream()
        .filter(r -> Long.parseLong(r) < lowest)
        .findAny()
        .map(r -> new Violation(Violation.Kind.STALE_READ, detail));
  }

  private Object single() {
    JedisCommands jedis = calls.commands();
    return unwrap(
        switch (style.query()) {
          case GET -> jedis.get(key);
          case MGET -> jedis.mget(key);
          case HGET -> jedis.hget(key, FIELD);
          case HGETALL -> jedis.hgetAll(key);
        });
  }

  private List<String> pipeline() {
    try (AbstractPipeline pipeline = calls.pipeline()) {
      List<Response<?>> responses = new ArrayList<>();
      for (int i = 0; i < style.pipelined(); i++) {
        responses.add(
            switch (style.query()) {
              case GET -> pipeline.get(key);
              case MGET -> pipeline.mget(key);
              case HGET -> pipeline.hget(key, FIELD);
              case HGETALL -> pipeline.hgetAll(key);
            });
      }
      pipeline.sync();
      return responses.stream().map(response -> Replies.text(unwrap(response.get()))).toList();
    }
  }

  private static Object unwrap(Object reply) {
    if (reply instanceof Map<?, ?> hash && hash.size() == 1) {
      return hash.get(FIELD);
    }
    return reply instanceof List<?> list && list.size() == 1 ? list.get(0) : reply;
  }
}
