package io.github.jedisfailover.injected;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Throws an {@link OutOfMemoryError} at chosen methods on the library's threads. The logger throws
 * one too for each warning and error.
 */
final class Exhaustion extends TurboFilter implements AutoCloseable {
  private static final Map<String, Exhaustion> ACTIVE = new ConcurrentHashMap<>();

  private final LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
  private final Map<String, Integer> calls = new ConcurrentHashMap<>();
  private final String point;
  private final String threads;
  private final int times;

  /**
   * @param threads a regular expression for the names of the threads
   * @param times how many calls fail for each of these names
   */
  Exhaustion(String point, String threads, int times) {
    this.point = point;
    this.threads = threads;
    this.times = times;
    logging.addTurboFilter(this);
    ACTIVE.put(point, this);
  }

  static void at(String point) {
    Exhaustion active = ACTIVE.get(point);
    String thread = Thread.currentThread().getName();
    if (active != null
        && thread.matches(active.threads)
        && active.calls.merge(thread, 1, Integer::sum) <= active.times) {
      throw new OutOfMemoryError("injected");
    }
  }

  /** Whether a thread has come back to the method after its failures. */
  boolean isOvercome() {
    return calls.values().stream().anyMatch(count -> count > times);
  }

  @Override
  public FilterReply decide(
      Marker marker, Logger logger, Level level, String format, Object[] values, Throwable cause) {
    if (level.isGreaterOrEqual(Level.WARN) && Thread.currentThread().getName().startsWith("ha-")) {
      throw new OutOfMemoryError("injected into the logger");
    }
    return FilterReply.NEUTRAL;
  }

  @Override
  public void close() {
    ACTIVE.remove(point);
    logging.getTurboFilterList().remove(this);
  }
}
