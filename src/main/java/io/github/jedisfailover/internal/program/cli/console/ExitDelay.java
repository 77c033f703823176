package io.github.jedisfailover.internal.program.cli.console;

import io.github.jedisfailover.internal.base.runtime.AtExit;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Delays the exit after Ctrl-C until a change of roles is complete. */
@NullMarked
public final class ExitDelay {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private ExitDelay() {}

  /**
   * @param name of the change, for example "promotion"
   */
  public static void during(Terminal terminal, String name, Runnable change) {
    CountDownLatch done = new CountDownLatch(1);
    AtExit exit = AtExit.run(name, () -> awaitEnd(terminal, name, done));
    try {
      change.run();
    } finally {
      done.countDown();
      exit.cancel();
    }
  }

  private static void awaitEnd(Terminal terminal, String name, CountDownLatch done) {
    terminal.err().println("Finishing the " + name + " before exiting. Check it with status.");
    terminal.err().flush();
    try {
      if (!done.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
        terminal.err().println("The " + name + " did not finish in time and may be incomplete.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
