package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.internal.Proxies;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.ReturnType;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.script.DefaultScriptExecutor;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.serializer.RedisSerializer;

/**
 * Leaves the text that a script returns to the template's serializer, if the script declares a
 * number type such as {@code Integer}. That works with Spring's Jedis driver, but {@link
 * ScriptReplies} cannot distinguish these types from {@code Long}, and would convert the text.
 */
@NullMarked
final class NumberScripts implements BeanPostProcessor {
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof RedisTemplate<?, ?> template) {
      Object executor = Reflective.field(template, "scriptExecutor");
      if (executor == null || executor.getClass() == DefaultScriptExecutor.class) {
        install(template);
      }
    }
    return bean;
  }

  private static <K> void install(RedisTemplate<K, ?> template) {
    template.setScriptExecutor(
        new DefaultScriptExecutor<>(template) {
          @Override
          protected <T> T eval(
              RedisConnection connection,
              RedisScript<T> script,
              ReturnType type,
              int keys,
              byte[][] arguments,
              RedisSerializer<T> serializer) {
            Class<T> declared = script.getResultType();
            boolean raw =
                type == ReturnType.INTEGER
                    && declared != null
                    && !declared.isAssignableFrom(Long.class)
                    && declared != long.class
                    && imitatesJedis(template);
            return super.eval(
                connection, script, raw ? ReturnType.VALUE : type, keys, arguments, serializer);
          }
        });
  }

  private static boolean imitatesJedis(RedisTemplate<?, ?> template) {
    return Optional.ofNullable(template.getConnectionFactory())
                .flatMap(Proxies::availableTarget)
                .orElse(null)
            instanceof FailoverConnectionFactory ours
        && ours.getCompatibility() == Compatibility.JEDIS;
  }
}
