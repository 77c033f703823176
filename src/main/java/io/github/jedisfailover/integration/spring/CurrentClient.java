package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.integration.spring.internal.Proxies;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.ProxyFactory;

/** Supplies the client of whichever {@link RedisFailover} a scoped bean has now. Thread-safe. */
@NullMarked
final class CurrentClient implements TargetSource {
  private final RedisFailover scoped;
  private final AtomicReference<@Nullable Known> known = new AtomicReference<>();

  private record Known(Object owner, RedisFailoverClient client) {}

  private CurrentClient(RedisFailover scoped) {
    this.scoped = scoped;
  }

  static RedisFailoverClient of(RedisFailover scoped) {
    ProxyFactory proxy = new ProxyFactory();
    proxy.setTargetSource(new CurrentClient(scoped));
    proxy.setProxyTargetClass(true);
    return (RedisFailoverClient) proxy.getProxy(RedisFailoverClient.class.getClassLoader());
  }

  @Override
  public Class<?> getTargetClass() {
    return RedisFailoverClient.class;
  }

  /** The client is kept, because it holds state such as the key prefix. */
  @Override
  public Object getTarget() {
    RedisFailover owner = (RedisFailover) Proxies.target(scoped);
    Known current =
        known.updateAndGet(
            last ->
                last != null && last.owner().equals(owner)
                    ? last
                    : new Known(owner, owner.failoverClient()));
    return Objects.requireNonNull(current).client();
  }
}
