package io.github.jedisfailover.internal.base.jedis;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandKeyArgumentPreProcessor;
import redis.clients.jedis.CommandObjects;
import redis.clients.jedis.PipeliningBase;
import redis.clients.jedis.UnifiedJedis;

/**
 * Lets a wrapper build commands as its target does, including a key prefix. Jedis has no getters
 * for this, so the class uses reflection.
 */
@NullMarked
public final class CommandBuilders {
  private CommandBuilders() {}

  /** Without this access, a wrapper would send other keys than its target. */
  public static boolean areAccessible() {
    return JedisMembers.BATCH_BUILDERS.exists()
        && JedisMembers.CLIENT_BUILDERS.exists()
        && JedisMembers.KEY_PROCESSOR.exists();
  }

  public static @Nullable CommandObjects of(PipeliningBase batch) {
    return (CommandObjects) JedisMembers.BATCH_BUILDERS.of(batch);
  }

  /** Returns null if the client sends keys unchanged. */
  public static @Nullable CommandKeyArgumentPreProcessor keyProcessorOf(UnifiedJedis client) {
    return (CommandKeyArgumentPreProcessor)
        JedisMembers.KEY_PROCESSOR.of(JedisMembers.CLIENT_BUILDERS.of(client));
  }
}
