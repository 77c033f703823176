package io.github.jedisfailover.integration.spring;

import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * What Boot knows of the connection to Redis: out of properties, an URL or a container. The type of
 * that bean has another name in Boot 3 than in Boot 4.
 *
 * @param database {@code null} if it is not known
 * @param tls {@code null} for none
 */
@NullMarked
record SpringDataDetails(String username, String password, Integer database, SslBundle tls) {
  private static final List<String> TYPES =
      List.of(
          "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails",
          "org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails");

  static SpringDataDetails in(ListableBeanFactory beans) {
    ClassLoader loader = SpringDataDetails.class.getClassLoader();
    return TYPES.stream()
        .filter(name -> ClassUtils.isPresent(name, loader))
        .map(name -> beans.getBeanProvider(ClassUtils.resolveClassName(name, loader)))
        .findFirst()
        .map(bean -> read(bean.getIfAvailable()))
        .orElseGet(() -> read(null));
  }

  private static SpringDataDetails read(Object details) {
    Object standalone = ask(details, "getStandalone");
    Object ofNode = ask(standalone, "getSslBundle"); // as Boot 3 has it
    return new SpringDataDetails(
        (String) ask(details, "getUsername"),
        (String) ask(details, "getPassword"),
        (Integer) ask(standalone, "getDatabase"),
        (SslBundle) (ofNode == null ? ask(details, "getSslBundle") : ofNode));
  }

  /** {@code null} if there is nobody to ask, or no such question. */
  private static Object ask(Object target, String question) {
    Method method = target == null ? null : ReflectionUtils.findMethod(target.getClass(), question);
    if (method == null) {
      return null;
    }
    ReflectionUtils.makeAccessible(method);
    return ReflectionUtils.invokeMethod(method, target);
  }
}
