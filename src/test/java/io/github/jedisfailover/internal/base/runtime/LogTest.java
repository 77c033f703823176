package io.github.jedisfailover.internal.base.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

class LogTest {
  private static final String NAME = "LogTest";
  private static final long PATIENCE_MILLIS = 10_000;

  /** An application may use the MDC to associate a log line with a request. */
  @Test
  void theLogThreadWritesALineWithTheCallersMdcAndOriginalArguments() {
    ListAppender<ILoggingEvent> lines =
        new ListAppender<>() {
          @Override
          protected void append(ILoggingEvent line) {
            line.prepareForDeferredProcessing(); // This captures the MDC and thread name.
            super.append(line);
          }
        };
    lines.start();
    Logger logger = (Logger) LoggerFactory.getLogger(NAME);
    logger.addAppender(lines);
    logger.setLevel(Level.INFO);
    logger.setAdditive(false);
    StringBuilder changes = new StringBuilder("as said");
    MDC.put("request", "7");
    try (DaemonThreads user = new DaemonThreads("log-test")) {
      user.start("any", () -> {});
      Log.of(NAME).info("{}, {}", 1, changes, new IllegalStateException("why"));
      changes.append(", and more");
      Log.of(NAME).debug("nobody asked");
      Log.flush(PATIENCE_MILLIS);
      assertThat(MDC.get("request")).isEqualTo("7");
    } finally {
      MDC.remove("request");
      logger.detachAppender(lines);
    }
    assertThat(lines.list).hasSize(1);
    ILoggingEvent line = lines.list.get(0);
    assertThat(line.getFormattedMessage()).isEqualTo("1, as said");
    assertThat(line.getThrowableProxy().getMessage()).isEqualTo("why");
    assertThat(line.getMDCPropertyMap()).containsEntry("request", "7");
    assertThat(line.getThreadName()).isEqualTo("ha-log");
  }
}
