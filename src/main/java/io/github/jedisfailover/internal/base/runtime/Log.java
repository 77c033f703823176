package io.github.jedisfailover.internal.base.runtime;

import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Where those log whom a failover or a call waits for. An appender is the application's and may
 * block for as long as it likes: one thread writes the lines of all clients and monitors of the
 * JVM, in the order in which they were said. Patterns and a last argument that is an exception are
 * SLF4J's. Thread-safe.
 */
@NullMarked
public final class Log {
  /** A line that is written so much later than it was said tells it. */
  private static final long LATE_MILLIS = 1_000;

  private static final Logger log = LoggerFactory.getLogger(Log.class);

  static final SharedThread WRITER =
      new SharedThread(
          "log", lines -> log.warn("{} log lines dropped: the log appender was too slow", lines));

  private final Logger logger;

  private Log(Logger logger) {
    this.logger = logger;
  }

  public static Log of(Class<?> speaker) {
    return new Log(LoggerFactory.getLogger(speaker));
  }

  public static Log of(String name) {
    return new Log(LoggerFactory.getLogger(name));
  }

  /** One of SLF4J's methods. */
  private interface Level {
    void write(String pattern, Object... values);
  }

  public void debug(String pattern, Object... values) {
    if (logger.isDebugEnabled()) {
      say(logger::debug, pattern, values);
    }
  }

  public void info(String pattern, Object... values) {
    if (logger.isInfoEnabled()) {
      say(logger::info, pattern, values);
    }
  }

  public void warn(String pattern, Object... values) {
    if (logger.isWarnEnabled()) {
      say(logger::warn, pattern, values);
    }
  }

  public void error(String pattern, Object... values) {
    if (logger.isErrorEnabled()) {
      say(logger::error, pattern, values);
    }
  }

  private static void say(Level level, String pattern, Object... values) {
    Object[] texts = new Object[values.length]; // as they are now: what they show may change
    for (int i = 0; i < values.length; i++) {
      texts[i] = values[i] instanceof Throwable ? values[i] : String.valueOf(values[i]);
    }
    long said = MonotonicClock.SYSTEM.millis();
    Map<String, String> context = MDC.getCopyOfContextMap(); // of the call that speaks here
    inTurn(
        () -> {
          long late = MonotonicClock.SYSTEM.millis() - said;
          String told = late < LATE_MILLIS ? "" : " (written " + late + " ms late)";
          boolean elsewhere = context != null && WRITER.isCurrent();
          if (elsewhere) {
            MDC.setContextMap(context);
          }
          level.write(pattern + told, texts);
          if (elsewhere) {
            MDC.clear();
          }
        });
  }

  /** Writes a line of another log in turn with these; never waits. */
  public static void inTurn(Runnable line) {
    if (WRITER.isCurrent()) {
      line.run(); // an appender that speaks here itself
    } else {
      WRITER.later(line);
    }
  }

  /** Waits until all is written that was said until now, but not for longer than this. */
  public static void flush(long millis) {
    WRITER.flush(millis);
  }
}
