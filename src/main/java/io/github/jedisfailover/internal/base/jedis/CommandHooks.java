package io.github.jedisfailover.internal.base.jedis;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandObject;

/**
 * From Jedis 8 on a command may bring code along that prepares its connection. Jedis tells nobody
 * outside of its package.
 */
@NullMarked
public final class CommandHooks {
  private static final boolean EXIST =
      Stream.of(CommandObject.class.getMethods())
          .anyMatch(m -> m.getName().equals("withPreProcessHook"));
  private static final MethodHandle GETTER = EXIST ? getter() : null;

  private CommandHooks() {}

  private static MethodHandle getter() {
    try {
      Method getter = CommandObject.class.getDeclaredMethod("getPreProcessHooks");
      getter.setAccessible(true);
      return MethodHandles.lookup().unreflect(getter);
    } catch (ReflectiveOperationException | RuntimeException e) {
      return null;
    }
  }

  /** Whether each command has to be taken for one that has some. */
  public static boolean areHidden() {
    return EXIST && GETTER == null;
  }

  public static boolean mayBeIn(CommandObject<?> command) {
    try {
      return GETTER == null ? EXIST : !((List<?>) GETTER.invokeExact(command)).isEmpty();
    } catch (Throwable e) { // a handle may throw anything
      return true;
    }
  }
}
