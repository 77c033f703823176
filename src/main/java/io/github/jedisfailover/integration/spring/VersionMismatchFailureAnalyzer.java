package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.exceptions.UnsupportedJedisException;
import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Explains a start that has failed because Spring or Jedis lacks a class or method. A check in
 * advance would also stop the applications that never need the missing part.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
@NullMarked
final class VersionMismatchFailureAnalyzer extends AbstractFailureAnalyzer<LinkageError> {
  private static final String INTEGRATION = "io.github.jedisfailover.integration.spring.";
  private static final String DRIVER = "org.springframework.data.redis.connection.jedis.";

  @Override
  protected @Nullable FailureAnalysis analyze(Throwable root, LinkageError error) {
    String missing = String.valueOf(error.getMessage()).replace('/', '.');
    boolean inJedis = missing.contains("redis.clients.");
    if (inJedis) {
      try {
        JedisVersion.check();
      } catch (UnsupportedJedisException old) {
        // With Jedis 5.0, a client's class fails to link before its builder can check the version.
        old.initCause(error);
        return new UnsupportedJedisFailureAnalyzer().analyze(root, old);
      }
    }
    String caller = caller(error);
    boolean explained =
        inJedis
            ? caller.startsWith(INTEGRATION) || caller.startsWith(DRIVER)
            : missing.contains("org.springframework.")
                && caller.startsWith(INTEGRATION)
                && BootVersions.isTooOld();
    return explained
        ? new FailureAnalysis(
            BootVersions.problem() + ". The start failed with:\n\n    " + error,
            BootVersions.remedy() + ".",
            error)
        : null;
  }

  /** Skips the JDK and Boot's class loader. */
  private static String caller(LinkageError error) {
    return Stream.of(error.getStackTrace())
        .map(StackTraceElement::getClassName)
        .filter(name -> !name.matches("(java|jdk|org\\.springframework\\.boot\\.loader)\\..*"))
        .findFirst()
        .orElse("");
  }
}
