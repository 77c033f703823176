package io.github.jedisfailover.internal.base.jedis;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Marks a call as coming from Spring's connection factory, so that the client retries an
 * interrupted {@code XREADGROUP}. Spring cancels a stream subscription at its first exception.
 *
 * <p>The mark is on the thread, because Spring Data calls the application's own client, which may
 * be of any type and must keep its policy for direct calls.
 */
@NullMarked
public final class SpringCalls {
  private static final ThreadLocal<Boolean> MARK = new ThreadLocal<>();

  private SpringCalls() {}

  /** A call to the client. */
  public interface Call<T, E extends Exception> {
    @Nullable T run() throws E;
  }

  public static <T, E extends Exception> @Nullable T marked(Call<T, E> call) throws E {
    MARK.set(true);
    try {
      return call.run();
    } finally {
      MARK.remove();
    }
  }

  public static boolean isMarked() {
    return MARK.get() != null;
  }
}
