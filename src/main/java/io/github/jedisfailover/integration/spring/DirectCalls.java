package io.github.jedisfailover.integration.spring;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.scope.ScopedProxyFactoryBean;

/**
 * Counts the calls through a scoped client's proxy, except subscriptions. It replaces the read lock
 * of Spring Cloud, with which a subscription or blocking command delays a refresh without a limit.
 * Thread-safe.
 */
@NullMarked
final class DirectCalls implements MethodInterceptor {
  private static final int ALL = Integer.MAX_VALUE;

  private final Semaphore permits = new Semaphore(ALL);
  private volatile boolean installed;

  /** The proxy's factory is the advice that takes the lock. */
  void installOn(Advised proxy) {
    installed = true;
    for (Advisor advisor : proxy.getAdvisors()) {
      if (advisor.getAdvice() instanceof ScopedProxyFactoryBean) {
        proxy.removeAdvisor(advisor);
      }
    }
    proxy.addAdvice(0, this);
  }

  boolean isInstalled() {
    return installed;
  }

  @Override
  public @Nullable Object invoke(MethodInvocation call) throws Throwable {
    if (call.getMethod().getName().endsWith("subscribe")) {
      return call.proceed();
    }
    permits.acquireUninterruptibly();
    try {
      return call.proceed();
    } finally {
      permits.release();
    }
  }

  boolean areInFlight() {
    return permits.availablePermits() < ALL;
  }

  /** Waits until no call is in flight, the limit has passed or the thread is interrupted. */
  void await(Duration limit) {
    try {
      if (permits.tryAcquire(ALL, limit.toNanos(), TimeUnit.NANOSECONDS)) {
        permits.release(ALL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
