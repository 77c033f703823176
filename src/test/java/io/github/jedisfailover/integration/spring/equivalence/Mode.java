package io.github.jedisfailover.integration.spring.equivalence;

import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.data.redis.core.Cursor;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.data.redis.core.SessionCallback;

/** The ways to send a call. In a batch, another command follows, which shows a shifted result. */
enum Mode {
  ALONE {
    @Override
    Object run(TemplateCall call, RedisOperations<String, String> template) {
      Object result = call.body().apply(template);
      if (result instanceof Cursor<?> cursor) {
        try (cursor) {
          // Each server process has its own order of keys and of set members.
          Stream<String> elements = cursor.stream().map(Outcome::text);
          return (call.name().matches("(Key|Set)\\..*") ? elements.sorted() : elements).toList();
        }
      }
      return result;
    }
  },
  PIPELINED {
    @Override
    Object run(TemplateCall call, RedisOperations<String, String> template) {
      return template.executePipelined(
          session(
              operations -> {
                call.body().apply(operations);
                return operations.opsForValue().get("value2");
              }));
    }
  },
  TRANSACTION {
    @Override
    Object run(TemplateCall call, RedisOperations<String, String> template) {
      return template.execute(
          session(
              operations -> {
                operations.multi();
                call.body().apply(operations);
                operations.opsForValue().get("value2");
                return operations.exec();
              }));
    }
  };

  abstract Object run(TemplateCall call, RedisOperations<String, String> template);

  static SessionCallback<Object> session(Function<RedisOperations<String, String>, Object> body) {
    return new SessionCallback<>() {
      @Override
      @SuppressWarnings("unchecked") // The template is a StringRedisTemplate.
      public <K, V> Object execute(RedisOperations<K, V> operations) {
        return body.apply((RedisOperations<String, String>) operations);
      }
    };
  }
}
