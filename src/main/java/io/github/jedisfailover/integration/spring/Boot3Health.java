package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.internal.base.jedis.ExpectedMember;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Creates health indicators for Spring Boot 3. It uses reflection, because Boot 4 no longer has
 * those types.
 */
@NullMarked
final class Boot3Health {
  static final String INDICATOR = "org.springframework.boot.actuate.health.HealthIndicator";
  static final String PACKAGE = "org.springframework.boot.actuate.health.";

  private static final String LOSS = "Actuator has no health component jedisFailover";

  /** These are the methods that this class calls. */
  static final List<ExpectedMember> MEMBERS =
      List.of(
          ExpectedMember.method(PACKAGE + "CompositeHealthContributor", "fromMap", 1, LOSS),
          ExpectedMember.method(PACKAGE + "Health", "status", 1, LOSS),
          ExpectedMember.method(PACKAGE + "Health$Builder", "withDetails", 1, LOSS),
          ExpectedMember.method(PACKAGE + "Health$Builder", "build", 0, LOSS));

  private Boot3Health() {}

  static Class<?> type(String name) {
    return ClassUtils.resolveClassName(PACKAGE + name, Boot3Health.class.getClassLoader());
  }

  /**
   * Returns the indicator of a single client, or a composite of several. Returns null if Boot lacks
   * a method.
   *
   * @param clients the clients by bean name
   */
  static @Nullable Object contributor(Map<String, RedisFailoverClient> clients) {
    if (!MEMBERS.stream().allMatch(ExpectedMember::exists)) {
      return null;
    }
    Map<String, Object> indicators = new LinkedHashMap<>();
    clients.forEach((name, client) -> indicators.put(name, indicator(client)));
    indicators.keySet().removeIf(ScopedProxyUtils::isScopedTarget); // The proxy outlives it.
    Collection<Object> all = indicators.values();
    return all.size() == 1
        ? all.iterator().next()
        : call(type("CompositeHealthContributor"), "fromMap", null, Map.class, indicators);
  }

  private static Object indicator(RedisFailoverClient client) {
    Class<?> type = type("HealthIndicator");
    InvocationHandler handler =
        (self, method, arguments) ->
            switch (method.getName()) {
              case "health", "getHealth" -> health(client);
              case "equals" -> self == arguments[0];
              case "hashCode" -> System.identityHashCode(self);
              default -> "health of " + client;
            };
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
  }

  /** A scoped client may fail to start, and Boot 3 does not catch an indicator's exception. */
  private static Object health(RedisFailoverClient client) {
    try {
      HealthReport report = client.health();
      return health(report.status(), HealthDetails.of(report));
    } catch (BeansException e) {
      return health(HealthStatus.DOWN, Map.of("error", e.getMostSpecificCause().toString()));
    }
  }

  private static Object health(HealthStatus status, Map<String, ?> details) {
    Object builder = call(type("Health"), "status", null, String.class, status.name());
    Class<?> type = builder.getClass();
    call(type, "withDetails", builder, Map.class, details);
    return invoke(ReflectionUtils.findMethod(type, "build"), builder);
  }

  private static Object call(
      Class<?> type, String name, @Nullable Object target, Class<?> parameter, Object argument) {
    return invoke(ReflectionUtils.findMethod(type, name, parameter), target, argument);
  }

  /** Every method that is called here exists in Boot 3, and returns a value. */
  private static Object invoke(
      @Nullable Method method, @Nullable Object target, Object... arguments) {
    return Objects.requireNonNull(
        ReflectionUtils.invokeMethod(Objects.requireNonNull(method), target, arguments));
  }
}
