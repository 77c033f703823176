package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.internal.Proxies;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.ReturnType;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.script.DefaultScriptExecutor;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.serializer.RedisSerializer;

/**
 * Decides who converts the text that a script with a number type returns, unless Lettuce is
 * imitated. With the Jedis driver the template's serializer does, which works for {@code Integer}
 * and JSON, for example. A connection does not learn the declared class, so template beans get an
 * executor that converts the text for {@code Long}, and leaves all other classes as they are.
 */
@NullMarked
final class NumberScripts implements EarlyPostProcessor {
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof RedisTemplate<?, ?> template && SpringMembers.SCRIPT_EXECUTOR.exists()) {
      Object executor = SpringMembers.SCRIPT_EXECUTOR.of(template);
      if (executor == null || executor.getClass() == DefaultScriptExecutor.class) {
        install(template);
      }
    }
    return bean;
  }

  private static <K> void install(RedisTemplate<K, ?> template) {
    template.setScriptExecutor(new Executor<>(template));
  }

  private static final class Executor<K> extends DefaultScriptExecutor<K> {
    private final RedisTemplate<K, ?> template;

    Executor(RedisTemplate<K, ?> template) {
      super(template);
      this.template = template;
    }

    @Override
    protected <T> T eval(
        RedisConnection connection,
        RedisScript<T> script,
        ReturnType type,
        int keys,
        byte[][] arguments,
        RedisSerializer<T> serializer) {
      if (type != ReturnType.INTEGER || !imitatesJedis()) {
        return super.eval(connection, script, type, keys, arguments, serializer);
      }
      Class<T> declared = script.getResultType(); // Kotlin declares the primitive type.
      RedisSerializer<T> reader =
          declared == Long.class || declared == long.class
              ? new LongText<>(serializer)
              : serializer;
      return super.eval(connection, script, ReturnType.VALUE, keys, arguments, reader);
    }

    private boolean imitatesJedis() {
      return Optional.ofNullable(template.getConnectionFactory())
                  .flatMap(Proxies::availableTarget)
                  .orElse(null)
              instanceof FailoverConnectionFactory ours
          && ours.getCompatibility() == Compatibility.JEDIS;
    }
  }

  /** Leaves a value that is no decimal number to the template's serializer. */
  private record LongText<T>(RedisSerializer<T> other) implements RedisSerializer<T> {
    @Override
    public byte[] serialize(@Nullable T value) {
      return other.serialize(value);
    }

    @Override
    @SuppressWarnings("unchecked") // The script has declared this type.
    public @Nullable T deserialize(byte @Nullable [] bytes) {
      Long number = bytes == null ? null : ScriptReplies.parse(bytes);
      return number == null ? other.deserialize(bytes) : (T) number;
    }
  }
}
