package io.github.jedisfailover.internal.base.jedis;

import java.lang.reflect.Field;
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
  private static final Field OF_BATCH = field(PipeliningBase.class, "commandObjects");
  private static final Field OF_CLIENT = field(UnifiedJedis.class, "commandObjects");
  private static final Field KEYS = field(CommandObjects.class, "keyPreProcessor");

  private CommandBuilders() {}

  public static @Nullable CommandObjects of(PipeliningBase batch) {
    return (CommandObjects) read(OF_BATCH, batch);
  }

  /** Returns null if the client sends keys unchanged. */
  public static @Nullable CommandKeyArgumentPreProcessor keyProcessorOf(UnifiedJedis client) {
    Object builders = read(OF_CLIENT, client);
    return builders == null ? null : (CommandKeyArgumentPreProcessor) read(KEYS, builders);
  }

  private static Field field(Class<?> type, String name) {
    try {
      Field field = type.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException("Cannot access " + name + " with this Jedis version", e);
    }
  }

  private static @Nullable Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("Cannot read " + field, e);
    }
  }
}
