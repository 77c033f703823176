package io.github.jedisfailover.internal.client.execution.socketless;

import io.github.jedisfailover.internal.base.jedis.SocketlessJedis;
import io.github.jedisfailover.internal.client.subscription.Subscription;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.BinaryJedisPubSub;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisPubSub;

/** An object of {@code asPool()}. Not thread-safe, but any thread may close or disconnect it. */
@NullMarked
final class PoolJedis extends SocketlessJedis {
  private final CallPaths paths;
  private final LongAdder active;
  private final AtomicBoolean returned = new AtomicBoolean();

  /**
   * @param active counts this object until its first {@link #close}
   */
  PoolJedis(CallPaths paths, LongAdder active) {
    super(new PoolCalls(paths));
    this.paths = paths;
    this.active = active;
    active.increment();
  }

  @Override
  public int getDB() {
    return database();
  }

  @Override
  public void close() {
    try {
      super.close();
    } finally {
      if (!returned.getAndSet(true)) {
        active.decrement();
      }
    }
  }

  private void listen(Object listener, Consumer<Connection> loop) {
    if (subscriptionNeedsState()) {
      loop.accept(getConnection());
      return;
    }
    try (Subscription subscription = Subscription.open(paths.context(), paths.calls(), listener)) {
      runUntilDisconnected(() -> loop.accept(subscription), subscription::cancel);
    }
  }

  @Override
  public void subscribe(JedisPubSub listener, String... channels) {
    listen(listener, used -> listener.proceed(used, channels));
  }

  @Override
  public void psubscribe(JedisPubSub listener, String... patterns) {
    listen(listener, used -> listener.proceedWithPatterns(used, patterns));
  }

  @Override
  public void subscribe(BinaryJedisPubSub listener, byte[]... channels) {
    listen(listener, used -> listener.proceed(used, channels));
  }

  @Override
  public void psubscribe(BinaryJedisPubSub listener, byte[]... patterns) {
    listen(listener, used -> listener.proceedWithPatterns(used, patterns));
  }
}
