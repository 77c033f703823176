package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.CommonJedis;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.integration.spring.internal.Proxies;
import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import redis.clients.jedis.UnifiedJedis;

/**
 * Gives the calls of one bean in the refresh scope up to a second before the bean is closed. The
 * limit is short, because new calls wait for the successor meanwhile. Thread-safe.
 */
@NullMarked
final class RefreshGrace {
  private static final Duration LIMIT = Duration.ofSeconds(1);

  private final BeanFactory beans;
  private final BooleanSupplier shuttingDown;
  private final String name;
  private final DirectCalls direct = new DirectCalls();
  private volatile ClientAccess.@Nullable Calls calls;

  RefreshGrace(BeanFactory beans, BooleanSupplier shuttingDown, String name) {
    this.beans = beans;
    this.shuttingDown = shuttingDown;
    this.name = name;
  }

  /** Takes note of the bean's new instance. Beans of other libraries stay as they are. */
  void created(Object bean) {
    Object target = Proxies.isDynamic(bean) ? null : Proxies.target(bean);
    ClientAccess.Calls own = callsOf(target);
    // Closing a view or a session leaves the client open.
    boolean view = target instanceof CommonJedis && !(target instanceof RedisFailoverClient);
    calls = view ? null : own;
    if ((own != null || bean instanceof CommonJedis)
        && !direct.isInstalled()
        && ScopedProxyUtils.isScopedTarget(name)
        && beans.getBean(ScopedProxyUtils.getOriginalBeanName(name)) instanceof Advised proxy) {
      direct.installOn(proxy);
    }
  }

  private static ClientAccess.@Nullable Calls callsOf(@Nullable Object bean) {
    if (bean instanceof RedisFailover pair
        && pair.connectionProvider() instanceof ClientAccess access) {
      return access.callsInFlight();
    }
    if (bean instanceof JedisFailoverPool pool
        && pool.getFactory() instanceof ClientAccess.CallSource source) {
      return source.callsInFlight();
    }
    return bean instanceof UnifiedJedis client
        ? ClientAccess.of(client).map(ClientAccess::callsInFlight).orElse(null)
        : null;
  }

  /** A shutdown waits only for the calls that Spring Cloud's lock would have protected. */
  void await() {
    ClientAccess.Calls current = calls;
    if (shuttingDown.getAsBoolean()) {
      direct.await(LIMIT);
    } else if (current != null) {
      current.await(LIMIT, direct::areInFlight);
    }
  }
}
