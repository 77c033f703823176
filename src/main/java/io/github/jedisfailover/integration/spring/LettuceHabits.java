package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.internal.Proxies;
import java.lang.StackWalker.Option;
import java.lang.reflect.InvocationHandler;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.util.ReflectionUtils;

/**
 * Warns once of each use of a connection that cannot behave as it does with Lettuce. Spring's own
 * code supports both drivers, and causes no warning. Thread-safe.
 */
@NullMarked
final class LettuceHabits {
  private static final Logger log = LoggerFactory.getLogger(LettuceHabits.class);

  /** Only a hidden frame shows who has passed a method reference to a template. */
  private static final StackWalker STACK =
      StackWalker.getInstance(Set.of(Option.RETAIN_CLASS_REFERENCE, Option.SHOW_HIDDEN_FRAMES));

  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  void getsNativeConnection() {
    warn(
        "{} calls getNativeConnection(), which returns a Jedis object here. Code that expects Lettuce's commands throws or does nothing. Use the methods of RedisConnection or of a template instead (see spring-checklist.md#remaining-differences in the manual)");
  }

  void subscribes() {
    warn(
        "{} calls subscribe() or pSubscribe() on a connection. Unlike with Lettuce, that call blocks until the subscription ends. Use a RedisMessageListenerContainer instead (see spring-checklist.md#remaining-differences in the manual)");
  }

  private void warn(String text) {
    if (!reported.contains(text)) {
      caller()
          .filter(name -> !name.startsWith("org.springframework.") && reported.add(text))
          .ifPresent(name -> log.warn(text, name.replaceFirst("\\$\\$Lambda.*", "")));
    }
  }

  private static Optional<String> caller() {
    return STACK.walk(
        frames ->
            frames
                .<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> !passesCallsOn(type))
                .map(Class::getName)
                .findFirst());
  }

  private static boolean passesCallsOn(Class<?> type) {
    return type == LettuceHabits.class
        || type == ReflectionUtils.class
        || RedisConnection.class.isAssignableFrom(type)
        || InvocationHandler.class.isAssignableFrom(type)
        || MethodInterceptor.class.isAssignableFrom(type)
        || Proxies.isInfrastructure(type.getName())
        || type.getName().startsWith("java.")
        || type.getName().startsWith("jdk.");
  }
}
