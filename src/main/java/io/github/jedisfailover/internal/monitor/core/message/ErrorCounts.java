package io.github.jedisfailover.internal.monitor.core.message;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A server's error counters from one reply, or their growth between two replies.
 *
 * @param replicated the errors of replicated commands
 * @param total all errors, except those of commands that are never replicated, such as {@code AUTH}
 * @param failed the failed calls of each module command, and of all scripts as {@link #SCRIPTS}
 */
@NullMarked
public record ErrorCounts(long replicated, long total, Map<String, Long> failed) {
  public static final String SCRIPTS = "eval";
  public static final ErrorCounts ZERO = new ErrorCounts(0, 0, Map.of());

  public ErrorCounts {
    failed = Map.copyOf(failed);
  }

  /** The counters of a server that does not report which commands have failed. */
  public static ErrorCounts unexplained(long replicated) {
    return new ErrorCounts(replicated, replicated, Map.of());
  }

  /** Returns the growth. If a counter has fallen, it is the growth since their reset. */
  public ErrorCounts since(ErrorCounts before) {
    Map<String, Long> growth = new HashMap<>(failed);
    before.failed.forEach((command, calls) -> growth.merge(command, -calls, Long::sum));
    growth.values().removeIf(calls -> calls == 0);
    boolean reset =
        replicated < before.replicated
            || total < before.total
            || growth.values().stream().anyMatch(calls -> calls < 0);
    return reset
        ? this
        : new ErrorCounts(replicated - before.replicated, total - before.total, growth);
  }
}
