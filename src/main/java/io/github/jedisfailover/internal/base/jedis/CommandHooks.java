package io.github.jedisfailover.internal.base.jedis;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandObject;

/**
 * Detects the pre-process hooks of a command. Since Jedis 8, a command may carry code that prepares
 * its connection. The getter is package-private, so this class uses reflection.
 */
@NullMarked
public final class CommandHooks {
  private static final boolean EXIST =
      Stream.of(CommandObject.class.getMethods())
          .anyMatch(m -> m.getName().equals("withPreProcessHook"));
  private static final @Nullable MethodHandle GETTER = EXIST ? getter() : null;

  private CommandHooks() {}

  private static @Nullable MethodHandle getter() {
    try {
      Method getter = CommandObject.class.getDeclaredMethod("getPreProcessHooks");
      getter.setAccessible(true);
      return MethodHandles.lookup().unreflect(getter);
    } catch (ReflectiveOperationException | RuntimeException e) {
      return null;
    }
  }

  /** Whether hooks cannot be inspected, so that every command must be assumed to have some. */
  public static boolean areHidden() {
    return EXIST && GETTER == null;
  }

  public static boolean mayBeIn(CommandObject<?> command) {
    try {
      return GETTER == null ? EXIST : !((List<?>) GETTER.invokeExact(command)).isEmpty();
    } catch (Throwable e) { // A method handle may throw anything.
      return true;
    }
  }
}
