package io.github.jedisfailover.internal.base.runtime;

import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Calls the application's ports for figures. What they throw is said once a minute: it must not
 * cost a call its result, or a pool a connection. Thread-safe.
 */
@NullMarked
public final class CallbackGuard {
  private static final Log log = Log.of(CallbackGuard.class);

  private final String client;
  private final WarnPace warnings = new WarnPace();

  /**
   * @param client or pool, for the log
   */
  public CallbackGuard(String client) {
    this.client = client;
  }

  public void run(Runnable call) {
    ask(
        () -> {
          call.run();
          return null;
        },
        null);
  }

  public <T> T ask(Supplier<T> question, T otherwise) {
    try {
      return question.get();
    } catch (RuntimeException | Error e) {
      failed(e);
      return otherwise;
    }
  }

  private void failed(Throwable e) {
    if (warnings.due()) {
      log.warn("[{}] the application's metrics or call observer failed", client, e);
    }
  }
}
