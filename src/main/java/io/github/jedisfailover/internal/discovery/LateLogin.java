package io.github.jedisfailover.internal.discovery;

import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.DefaultRedisCredentialsProvider;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Users of a {@code JedisPool} may log in on each object that they borrow. A pool without a login
 * of its own cannot ask the nodes who is the master: it has to believe those who tell.
 */
@NullMarked
public final class LateLogin {
  private static final Supplier<RedisCredentials> NONE =
      () -> new DefaultRedisCredentials(null, (CharSequence) null);

  private LateLogin() {}

  /** The same connections; marked, if they have no login. */
  public static JedisClientConfig allowed(JedisClientConfig connections) {
    Supplier<RedisCredentials> own = connections.getCredentialsProvider();
    boolean fixed = own == null || own.getClass() == DefaultRedisCredentialsProvider.class;
    return fixed && connections.getPassword() == null && connections.getAuthXManager() == null
        ? DefaultJedisClientConfig.builder().from(connections).credentialsProvider(NONE).build()
        : connections;
  }

  /** Whether a node says nothing because its users have yet to log in. */
  public static boolean isAwaited(JedisClientConfig connections, JedisException refusal) {
    return connections.getCredentialsProvider() == NONE
        && String.valueOf(refusal.getMessage()).startsWith("NOAUTH");
  }
}
