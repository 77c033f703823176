package io.github.jedisfailover.testing;

import io.github.jedisfailover.RedisFailoverClient;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The client that a {@link ReplicatedRedis} owns. It is opened on demand. Thread-safe. */
@NullMarked
final class KitClient {
  private final Supplier<RedisFailoverClient.Builder> builders;
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable RedisFailoverClient client;

  KitClient(Supplier<RedisFailoverClient.Builder> builders) {
    this.builders = builders;
  }

  RedisFailoverClient.Builder builder() {
    return builders.get();
  }

  /** Returns the open client, or else a new one. */
  RedisFailoverClient get() {
    lock.lock();
    try {
      if (client == null || client.isClosed()) {
        client = builder().build();
      }
      return client;
    } finally {
      lock.unlock();
    }
  }

  Optional<RedisFailoverClient> ifOpen() {
    lock.lock();
    try {
      return Optional.ofNullable(client).filter(c -> !c.isClosed());
    } finally {
      lock.unlock();
    }
  }

  void close() {
    ifOpen().ifPresent(RedisFailoverClient::close);
  }
}
