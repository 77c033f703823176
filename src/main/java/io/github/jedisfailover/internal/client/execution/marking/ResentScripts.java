package io.github.jedisfailover.internal.client.execution.marking;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Connects a retry that has ended with {@code NOSCRIPT} to the call with which its thread sends the
 * script again, as Spring does. That call must also check the unanswered attempt. Reads no clock.
 * Thread-safe.
 *
 * @param <T> what is known about the earlier attempts
 */
@NullMarked
public final class ResentScripts<T> {
  private record Expected<T>(String digest, T attempts, long deadline) {}

  private final Map<Thread, Expected<T>> expected = new ConcurrentHashMap<>();

  /** Keeps the attempts for this thread's next write, but not beyond the deadline. */
  public void expect(String digest, T attempts, long deadline) {
    expected.put(Thread.currentThread(), new Expected<>(digest, attempts, deadline));
  }

  /** Returns the attempts that this thread's write continues, or null. */
  public @Nullable T take(Supplier<String> digest, long now) {
    if (expected.isEmpty()) {
      return null;
    }
    Expected<T> own = expected.remove(Thread.currentThread());
    expected.values().removeIf(other -> now - other.deadline() > 0);
    return own != null && now - own.deadline() <= 0 && own.digest().equals(digest.get())
        ? own.attempts()
        : null;
  }
}
