package io.github.jedisfailover.internal.program.cli.console;

import io.github.jedisfailover.internal.program.sentinel.log.SentinelLogProvider;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/** Writes the library's log to standard output, in the format of Redis Sentinel. */
@NullMarked
public final class ConsoleLog {
  /** The values of Redis' {@code loglevel} that differ for this library. */
  public enum Level {
    DEBUG,
    NOTICE,
    WARNING,
    NOTHING
  }

  private ConsoleLog() {}

  /** Must run before the first logger is created. The log is silent until {@link #show}. */
  public static void install() {
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    System.setProperty("slf4j.provider", SentinelLogProvider.class.getName());
    show(Level.NOTHING);
  }

  /** Does nothing if the JVM has another SLF4J provider. */
  public static void show(Level lowest) {
    if (LoggerFactory.getILoggerFactory() instanceof SentinelLogProvider.Loggers loggers) {
      loggers.log().showFrom(lowest.name().toLowerCase(Locale.ROOT));
    }
  }
}
