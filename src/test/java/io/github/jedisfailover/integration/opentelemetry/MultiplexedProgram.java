package io.github.jedisfailover.integration.opentelemetry;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.integration.spring.FailoverConnectionFactory;
import io.github.jedisfailover.internal.base.jedis.JedisOverClient;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Supplier;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.commands.JedisCommands;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Makes each kind of multiplexed call in a trace of its own, without and with {@code retryWrites},
 * and pooled writes with it. Each client also writes through Jedis' own types. It then stays idle
 * until its input ends, and writes once more. The arguments are the nodes and whether to use
 * Spring.
 */
public final class MultiplexedProgram {
  static final int CALLS = 20;
  static final int PAUSE_MILLIS = 500;
  static final String IDLE = "The program is idle.";

  /** The prefix of the traces with {@code retryWrites}. */
  static final String MARKED = "marked ";

  /** The prefix of the traces with {@code retryWrites} and without multiplexing. */
  static final String POOLED = "pooled ";

  private static final String SETTINGS = "?copies=1&readFrom=master";

  private static final SharedCounts COUNTS = new SharedCounts();

  private MultiplexedProgram() {}

  public static void main(String[] arguments) throws IOException {
    boolean spring = Boolean.parseBoolean(arguments[1]);
    try (RedisFailoverClient plain = open(arguments[0], "&retryWrites=false");
        RedisFailoverClient marking = open(arguments[0], "");
        RedisFailoverClient pooled = open(arguments[0], "&sharedConnections=off")) {
      callEachKind(plain, "", spring);
      callEachKind(marking, MARKED, spring);
      trace("pooled", 1, () -> writeInEachForm(pooled));
      useJedisTypes(plain, "", spring);
      useJedisTypes(marking, MARKED, spring);
      useJedisTypes(pooled, POOLED, spring);
      System.out.println(IDLE);
      System.in.transferTo(OutputStream.nullOutputStream());
      // This leaves a marker key for close() to delete.
      trace("last", 1, () -> marking.incr("count"));
    }
  }

  private static RedisFailoverClient open(String nodes, String settings) {
    return RedisFailoverClient.builder()
        .uri("redis+failover://" + nodes + SETTINGS + settings)
        .metrics(COUNTS)
        .observeCalls(OpenTelemetryCalls.of(GlobalOpenTelemetry.get()))
        .build();
  }

  private static void callEachKind(RedisFailoverClient redis, String prefix, boolean spring) {
    trace(prefix + "opening", 1, () -> COUNTS.repeatUntilShared(() -> redis.incr("count")));
    trace(prefix + "write", CALLS, () -> redis.incr("count"));
    trace(prefix + "error", CALLS, () -> incrementText(redis));
    trace(prefix + "replicated", CALLS, () -> redis.durable().incr("count"));
    trace(prefix + "guarded", CALLS, () -> readAfterWrite(redis));
    if (spring) {
      Template.increment(redis, prefix);
    }
    trace(prefix + "slow", 1, () -> incrementDuringPause(redis));
    trace(prefix + "diverted", 1, () -> redis.get("large"));
  }

  private static void writeInEachForm(RedisFailoverClient redis) {
    writeInEachForm(redis, redis::pipelined, redis::multi);
  }

  /** Jedis has {@code RedisClient} only in the versions that this Spring Data links with. */
  private static void useJedisTypes(RedisFailoverClient redis, String prefix, boolean spring) {
    try (Jedis jedis = redis.asPool().getResource()) {
      trace(prefix + "asPool", 1, () -> writeInEachForm(jedis, jedis::pipelined, jedis::multi));
      trace(prefix + "bound", 1, () -> writeWatching(jedis));
    }
    try (Jedis jedis = new JedisOverClient(redis)) {
      trace(prefix + "Boot", 1, () -> writeInEachForm(jedis, jedis::pipelined, jedis::multi));
    }
    if (spring) {
      UnifiedJedis jedis = redis.as(RedisClient.class);
      trace(
          prefix + "RedisClient", 1, () -> writeInEachForm(jedis, jedis::pipelined, jedis::multi));
    }
  }

  private static void writeWatching(Jedis jedis) {
    jedis.watch("watched");
    jedis.incr("count");
    try (AbstractTransaction transaction = jedis.multi()) {
      transaction.incrBy("count", 2);
      transaction.exec();
    }
  }

  private static void writeInEachForm(
      JedisCommands commands,
      Supplier<AbstractPipeline> pipelines,
      Supplier<AbstractTransaction> transactions) {
    commands.incr("count");
    try (AbstractPipeline pipeline = pipelines.get()) {
      pipeline.decr("count");
      pipeline.decrBy("count", 2);
    }
    try (AbstractTransaction transaction = transactions.get()) {
      transaction.incrBy("count", 2);
      transaction.exec();
    }
  }

  private static void incrementText(UnifiedJedis redis) {
    try {
      redis.incr("text");
    } catch (JedisDataException expected) {
      System.out.println(expected.getMessage());
    }
  }

  private static void readAfterWrite(RedisFailoverClient redis) {
    redis.incr("count");
    redis.reading(ReadFrom.REPLICA).strlen("count");
  }

  private static void incrementDuringPause(UnifiedJedis redis) {
    redis.executeCommand(
        new CommandArguments(Protocol.Command.CLIENT).addObjects("PAUSE", PAUSE_MILLIS, "WRITE"));
    redis.incr("count");
  }

  private static void trace(String name, int times, Runnable call) {
    Span request = GlobalOpenTelemetry.getTracer("test").spanBuilder(name).startSpan();
    Scope scope = request.makeCurrent();
    try (scope) {
      for (int i = 0; i < times; i++) {
        call.run();
      }
    }
    request.end();
  }

  /** It is a class of its own, because this Spring Data does not link with older Jedis versions. */
  private static final class Template {
    static void increment(UnifiedJedis redis, String prefix) {
      FailoverConnectionFactory factory = new FailoverConnectionFactory(redis);
      factory.afterPropertiesSet();
      StringRedisTemplate template = new StringRedisTemplate(factory);
      trace(prefix + "template", CALLS, () -> template.opsForValue().increment("count"));
    }
  }
}
