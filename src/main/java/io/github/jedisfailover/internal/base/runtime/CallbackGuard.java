package io.github.jedisfailover.internal.base.runtime;

import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Calls the application's metrics and call observers, and logs their exceptions at most once a
 * minute. Such an exception must not fail a call or make a pool lose a connection. Thread-safe.
 */
@NullMarked
public final class CallbackGuard {
  private static final Log log = Log.of(CallbackGuard.class);

  private final String client;
  private final WarnPace warnings = new WarnPace();

  /**
   * Creates a guard.
   *
   * @param client the name of the client or pool, for the log
   */
  public CallbackGuard(String client) {
    this.client = client;
  }

  public void run(Runnable call) {
    try {
      call.run();
    } catch (RuntimeException | Error e) {
      failed(e);
    }
  }

  public <T> T ask(Supplier<T> call, T fallback) {
    try {
      return call.get();
    } catch (RuntimeException | Error e) {
      failed(e);
      return fallback;
    }
  }

  private void failed(Throwable e) {
    try {
      if (warnings.due()) {
        log.warn("[{}] the application's metrics or call observer failed", client, e);
      }
    } catch (OutOfMemoryError ignored) {
      // The line is lost, and the call continues.
    }
  }
}
