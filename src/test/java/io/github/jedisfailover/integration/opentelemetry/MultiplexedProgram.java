package io.github.jedisfailover.integration.opentelemetry;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.integration.spring.FailoverConnectionFactory;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import java.io.IOException;
import java.io.OutputStream;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Makes each kind of multiplexed call in a trace of its own, and then stays idle until its input
 * ends. The arguments are the nodes and whether to use Spring.
 */
public final class MultiplexedProgram {
  static final int CALLS = 20;
  static final int PAUSE_MILLIS = 500;
  static final String IDLE = "The program is idle.";

  /** Without a protocol, the start negotiates one on a connection that agents see. */
  private static final String SETTINGS =
      "?election=nodes&sharedConnections=on&copies=1&readFrom=master&protocol=resp2";

  private MultiplexedProgram() {}

  public static void main(String[] arguments) throws IOException {
    try (RedisFailoverClient redis =
        RedisFailoverClient.builder()
            .uri("redis+failover://" + arguments[0] + SETTINGS)
            .observeCalls(OpenTelemetryCalls.of(GlobalOpenTelemetry.get()))
            .build()) {
      trace("write", CALLS, () -> redis.incr("count"));
      trace("error", CALLS, () -> incrementText(redis));
      trace("replicated", CALLS, () -> redis.durable().incr("count"));
      trace("guarded", CALLS, () -> readAfterWrite(redis));
      if (Boolean.parseBoolean(arguments[1])) {
        Template.increment(redis);
      }
      trace("slow", 1, () -> incrementDuringPause(redis));
      trace("diverted", 1, () -> redis.get("large"));
      System.out.println(IDLE);
      System.in.transferTo(OutputStream.nullOutputStream());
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
    static void increment(UnifiedJedis redis) {
      FailoverConnectionFactory factory = new FailoverConnectionFactory(redis);
      factory.afterPropertiesSet();
      StringRedisTemplate template = new StringRedisTemplate(factory);
      trace("template", CALLS, () -> template.opsForValue().increment("count"));
    }
  }
}
