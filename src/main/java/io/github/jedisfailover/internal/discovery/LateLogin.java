package io.github.jedisfailover.internal.discovery;

import io.github.jedisfailover.internal.base.text.ServerError;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.DefaultRedisCredentialsProvider;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Supports applications that authenticate each {@code Jedis} after they borrow it from a {@code
 * JedisPool}. Such a pool has no credentials to verify a node's role, so it has to trust the
 * reported master.
 */
@NullMarked
public final class LateLogin {
  private static final Supplier<RedisCredentials> NONE =
      () -> new DefaultRedisCredentials(null, (CharSequence) null);

  private LateLogin() {}

  /** Returns equivalent settings, marked for {@link #isAwaited} if they have no credentials. */
  public static JedisClientConfig allowed(JedisClientConfig config) {
    Supplier<RedisCredentials> provider = config.getCredentialsProvider();
    boolean fixed =
        provider == null || provider.getClass() == DefaultRedisCredentialsProvider.class;
    return fixed && config.getPassword() == null && config.getAuthXManager() == null
        ? DefaultJedisClientConfig.builder().from(config).credentialsProvider(NONE).build()
        : config;
  }

  /** Whether a node has rejected a query only because the application authenticates later. */
  public static boolean isAwaited(JedisClientConfig config, JedisException failure) {
    return config.getCredentialsProvider() == NONE && ServerError.of(failure) == ServerError.NOAUTH;
  }
}
