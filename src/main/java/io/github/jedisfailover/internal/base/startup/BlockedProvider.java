package io.github.jedisfailover.internal.base.startup;

import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.RedisCredentialsProvider;

/**
 * Presents a {@link BlockedCallback} as a credentials provider. Once that is released, all three
 * methods reach the application's provider, which can then wipe the password after each login.
 */
@NullMarked
final class BlockedProvider implements RedisCredentialsProvider {
  private final Supplier<RedisCredentials> provider;
  private final BlockedCallback<Supplier<RedisCredentials>, RedisCredentials> blocked;

  /** The release can come between a connection's calls of {@link #prepare} and {@link #get}. */
  private final ThreadLocal<Boolean> prepared = new ThreadLocal<>();

  BlockedProvider(
      Supplier<RedisCredentials> provider,
      BlockedCallback<Supplier<RedisCredentials>, RedisCredentials> blocked) {
    this.provider = provider;
    this.blocked = blocked;
  }

  /** Uses a provider as Jedis does, and copies a password that it may wipe. */
  static @Nullable RedisCredentials read(Supplier<RedisCredentials> provider) {
    if (!(provider instanceof RedisCredentialsProvider managed)) {
      return provider.get();
    }
    try {
      managed.prepare();
      RedisCredentials given = managed.get();
      if (given == null) {
        return null;
      }
      char[] password = given.getPassword();
      return new DefaultRedisCredentials(
          given.getUser(), password == null ? null : password.clone());
    } finally {
      managed.cleanUp();
    }
  }

  @Override
  public void prepare() {
    if (!blocked.isBlocked() && provider instanceof RedisCredentialsProvider managed) {
      prepared.set(true);
      managed.prepare();
    }
  }

  @Override
  public @Nullable RedisCredentials get() {
    return prepared.get() == null ? blocked.apply(provider) : provider.get();
  }

  @Override
  public void cleanUp() {
    if (prepared.get() != null && provider instanceof RedisCredentialsProvider managed) {
      prepared.remove();
      managed.cleanUp();
    }
  }
}
