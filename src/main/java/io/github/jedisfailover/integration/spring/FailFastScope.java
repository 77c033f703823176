package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RoutedJedis;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.UnifiedJedis;

/**
 * Marks the calls of the current thread that must not wait for a server. Spring's caches obtain
 * their own connections, so the choice cannot be passed as an argument.
 */
@NullMarked
final class FailFastScope {
  private static final ThreadLocal<Boolean> ACTIVE = ThreadLocal.withInitial(() -> false);

  private FailFastScope() {}

  static boolean isActive() {
    return ACTIVE.get();
  }

  /** Runs a call inside the scope, or outside of it. */
  static <T extends @Nullable Object> T with(boolean active, Supplier<T> call) {
    boolean before = ACTIVE.get();
    ACTIVE.set(active);
    try {
      return call.get();
    } finally {
      ACTIVE.set(before);
    }
  }

  /** Returns the client that a new connection of this thread uses. */
  static UnifiedJedis apply(UnifiedJedis client) {
    return ACTIVE.get() && client instanceof RoutedJedis own ? own.failingFast() : client;
  }
}
