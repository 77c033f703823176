package io.github.jedisfailover.testsupport;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import io.github.jedisfailover.internal.base.runtime.Log;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** Captures the library's log messages until it is closed. Only one test may use it at a time. */
public final class LogLines implements AutoCloseable {
  private static final long PATIENCE_MILLIS = 10_000;

  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private final Logger log = (Logger) LoggerFactory.getLogger("io.github.jedisfailover");
  private final Level before = log.getLevel();

  private LogLines(Level level) {
    lines.start();
    log.addAppender(lines);
    log.setLevel(level);
    log.setAdditive(false);
  }

  /** Starts to capture messages at the given level and above. */
  public static LogLines from(Level level) {
    return new LogLines(level);
  }

  /** Returns the messages that contain the text, in the order in which they were logged. */
  public List<String> with(String text) {
    return atLeast(Level.TRACE).stream().filter(line -> line.contains(text)).toList();
  }

  /** Returns the messages at the given level and above, in the order in which they were logged. */
  public List<String> atLeast(Level level) {
    Log.flush(PATIENCE_MILLIS);
    return List.copyOf(lines.list).stream()
        .filter(event -> event.getLevel().isGreaterOrEqual(level))
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  /** Returns all messages with their stack traces, as a log file has them. */
  public String text() {
    Log.flush(PATIENCE_MILLIS);
    return List.copyOf(lines.list).stream()
        .map(
            e -> e.getFormattedMessage() + " " + ThrowableProxyUtil.asString(e.getThrowableProxy()))
        .collect(Collectors.joining("\n"));
  }

  @Override
  public void close() {
    log.setAdditive(true);
    log.setLevel(before);
    log.detachAppender(lines);
  }
}
