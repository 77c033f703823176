package io.github.jedisfailover.integration.spring.internal;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.support.ScopeNotActiveException;

/**
 * Finds the object behind Spring's proxies for aspects, scopes and lazy injection. A proxy of a
 * client lacks the fields that Jedis' final methods use.
 */
@NullMarked
public final class Proxies {
  private Proxies() {}

  /** Returns the current target, which Spring may create first, or the bean if it is no proxy. */
  public static Object target(Object bean) {
    if (!(bean instanceof Advised proxy)) {
      return bean;
    }
    try {
      Object target = proxy.getTargetSource().getTarget();
      return target == null ? bean : target(target);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException("Cannot get the target of a proxy: " + e, e);
    }
  }

  /** Returns an empty value if the bean's scope is not active, as outside a web request. */
  public static Optional<Object> availableTarget(Object bean) {
    try {
      return Optional.of(target(bean));
    } catch (ScopeNotActiveException e) {
      return Optional.empty();
    }
  }

  /** Returns whether a class only passes on the calls of a proxy. */
  public static boolean isInfrastructure(String className) {
    return className.startsWith("org.springframework.aop.")
        || className.contains("$$SpringCGLIB$$");
  }

  /** Returns whether the bean is a proxy whose target may not exist yet, or may be replaced. */
  public static boolean isDynamic(Object bean) {
    return bean instanceof Advised proxy
        && (!proxy.getTargetSource().isStatic()
            || AopProxyUtils.getSingletonTarget(proxy) instanceof Advised inner
                && isDynamic(inner));
  }
}
