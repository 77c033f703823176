package io.github.jedisfailover.integration.spring;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.core.types.Expiration;
import org.springframework.util.ReflectionUtils;

/**
 * Names what cannot work in an application that starts although its versions do not match. It
 * examines the classes and beans, because a build can override each version.
 */
@NullMarked
final class VersionWarning {
  static final String CONVERTERS =
      "org.springframework.data.redis.connection.jedis.JedisConverters";

  private static final Logger log = LoggerFactory.getLogger(VersionWarning.class);

  private VersionWarning() {}

  static void logFor(ListableBeanFactory beans, Environment environment) {
    List<String> gaps = new ArrayList<>();
    try {
      if (beans.getBeanNamesForType(JedisConnectionFactory.class, true, false).length > 0) {
        addUnlinkedCalls(gaps);
      }
    } catch (RuntimeException | LinkageError e) {
      log.debug("Cannot check whether Spring Data Redis works with this Jedis", e);
    }
    // Boot before 3.5 lacks the annotation that makes these beans depend on their properties.
    if (BootVersions.isTooOld()) {
      if (beans.containsBean("jedisFailoverCacheableFallback")
          && isOff(CacheableFallback.PROPERTY, environment)) {
        gaps.add(CacheableFallback.PROPERTY + " is always on, so @Cacheable hides outages");
      }
      if (beans.containsBean("jedisFailoverReactiveInterceptor")
          && isOff(ReactiveSetting.PROPERTY, environment)) {
        gaps.add(ReactiveSetting.PROPERTY + " is always on");
      }
    }
    if (!gaps.isEmpty()) {
      log.warn(
          "{}. These features do not work correctly: {}. {}",
          BootVersions.problem(),
          String.join("; ", gaps),
          BootVersions.remedy());
    }
  }

  private static boolean isOff(String property, Environment environment) {
    return !Boolean.parseBoolean(environment.getProperty(property));
  }

  private static void addUnlinkedCalls(List<String> gaps) {
    if (failsToLink("toSetCommandExPxArgument")) {
      gaps.add("set, setIfAbsent and cache puts with a TTL throw NoSuchMethodError");
    }
    if (failsToLink("toGetExParams")) {
      gaps.add("getAndExpire, getAndPersist and caches with time-to-idle throw NoSuchMethodError");
    }
  }

  /** Runs the method with which Spring Data passes a TTL to Jedis. It sends no command. */
  private static boolean failsToLink(String converter) {
    Method method =
        Reflective.type(CONVERTERS)
            .map(type -> ReflectionUtils.findMethod(type, converter, Expiration.class))
            .orElse(null);
    if (method == null) {
      return false;
    }
    ReflectionUtils.makeAccessible(method);
    try {
      ReflectionUtils.invokeMethod(method, null, Expiration.seconds(1));
      return false;
    } catch (NoSuchMethodError e) {
      return true;
    }
  }
}
