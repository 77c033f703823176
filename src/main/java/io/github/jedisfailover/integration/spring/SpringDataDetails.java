package io.github.jedisfailover.integration.spring;

import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Boot's connection details for Redis, which come from properties, a URL or a container. They are
 * read by reflection, because the bean's type has different names in Boot 3 and Boot 4.
 *
 * @param database {@code null} if it is unknown
 * @param tls {@code null} if there is no SSL bundle
 * @param bundles the registry that reports updates of the bundle, if there is one
 */
@NullMarked
record SpringDataDetails(
    @Nullable String username,
    @Nullable String password,
    @Nullable Integer database,
    @Nullable SslBundle tls,
    @Nullable SslBundles bundles) {
  static final String BOOT_4 =
      "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails";
  static final String BOOT_3 =
      "org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails";
  private static final List<String> TYPES = List.of(BOOT_4, BOOT_3);

  static SpringDataDetails in(ListableBeanFactory beans) {
    ClassLoader loader = SpringDataDetails.class.getClassLoader();
    return TYPES.stream()
        .filter(name -> ClassUtils.isPresent(name, loader))
        .map(name -> beans.getBeanProvider(ClassUtils.resolveClassName(name, loader)))
        .findFirst()
        .map(bean -> read(bean.getIfAvailable(), beans))
        .orElseGet(() -> read(null, beans));
  }

  private static SpringDataDetails read(@Nullable Object details, ListableBeanFactory beans) {
    Object standalone = get(details, "getStandalone");
    Object ofNode = get(standalone, "getSslBundle"); // Boot 3 keeps it here.
    return new SpringDataDetails(
        (String) get(details, "getUsername"),
        (String) get(details, "getPassword"),
        (Integer) get(standalone, "getDatabase"),
        (SslBundle) (ofNode == null ? get(details, "getSslBundle") : ofNode),
        beans.getBeanProvider(SslBundles.class).getIfUnique());
  }

  /** Calls a getter. Returns {@code null} if the target is {@code null} or has no such method. */
  private static @Nullable Object get(@Nullable Object target, String getter) {
    Method method = target == null ? null : ReflectionUtils.findMethod(target.getClass(), getter);
    if (method == null) {
      return null;
    }
    ReflectionUtils.makeAccessible(method);
    return ReflectionUtils.invokeMethod(method, target);
  }
}
