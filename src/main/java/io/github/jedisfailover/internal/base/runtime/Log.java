package io.github.jedisfailover.internal.base.runtime;

import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * An asynchronous logger for threads that a failover or a call waits for. The application's
 * appender may block indefinitely, so one thread writes the lines of all clients and monitors in
 * the JVM, in the order in which they were logged. Patterns and a trailing exception work as in
 * SLF4J. If logging fails, the line is lost and the caller continues. Thread-safe.
 */
@NullMarked
public final class Log {
  /** A line that is written this late includes its delay. */
  private static final long LATE_MILLIS = 1_000;

  private static final Logger log = LoggerFactory.getLogger(Log.class);

  private static final Level DEBUG = new Level(Logger::isDebugEnabled, Logger::debug);
  private static final Level INFO = new Level(Logger::isInfoEnabled, Logger::info);
  private static final Level WARN = new Level(Logger::isWarnEnabled, Logger::warn);
  private static final Level ERROR = new Level(Logger::isErrorEnabled, Logger::error);

  static final SharedThread WRITER =
      new SharedThread(
          "log",
          false,
          lines -> log.warn("{} log lines dropped: the log appender was too slow", lines));

  private final Logger logger;

  private Log(Logger logger) {
    this.logger = logger;
  }

  public static Log of(Class<?> source) {
    return new Log(LoggerFactory.getLogger(source));
  }

  public static Log of(String name) {
    return new Log(LoggerFactory.getLogger(name));
  }

  public void debug(String pattern, Object... values) {
    submit(DEBUG, pattern, values);
  }

  public void info(String pattern, Object... values) {
    submit(INFO, pattern, values);
  }

  public void warn(String pattern, Object... values) {
    submit(WARN, pattern, values);
  }

  public void error(String pattern, Object... values) {
    submit(ERROR, pattern, values);
  }

  private void submit(Level level, String pattern, Object... values) {
    try {
      if (level.enabled.test(logger)) {
        enqueue(level, pattern, values);
      }
    } catch (RuntimeException | Error ignored) {
      // The caller may be recovering from the same cause, such as a full heap.
    }
  }

  /** One of SLF4J's methods. */
  private interface Output {
    void write(Logger logger, String pattern, Object... values);
  }

  private record Level(Predicate<Logger> enabled, Output output) {}

  private void enqueue(Level level, String pattern, Object... values) {
    Object[] texts = new Object[values.length]; // The values may change before they are written.
    for (int i = 0; i < values.length; i++) {
      texts[i] = values[i] instanceof Throwable ? values[i] : String.valueOf(values[i]);
    }
    long loggedAt = MonotonicClock.SYSTEM.millis();
    Map<String, String> context = MDC.getCopyOfContextMap(); // This is the caller's context.
    inTurn(
        () -> {
          long late = MonotonicClock.SYSTEM.millis() - loggedAt;
          String delayNote = late < LATE_MILLIS ? "" : " (written " + late + " ms late)";
          boolean onWriter = context != null && WRITER.isCurrent();
          if (onWriter) {
            MDC.setContextMap(context);
          }
          try {
            level.output.write(logger, pattern + delayNote, texts);
          } finally {
            if (onWriter) {
              MDC.clear();
            }
          }
        });
  }

  /** Writes a line of another logger in order with the lines of this class. It never blocks. */
  public static void inTurn(Runnable line) {
    if (WRITER.isCurrent()) {
      line.run(); // An appender is logging through this class.
    } else {
      WRITER.later(line);
    }
  }

  /** Waits at most this long until all lines logged so far are written. */
  public static void flush(long millis) {
    WRITER.flush(millis);
  }
}
