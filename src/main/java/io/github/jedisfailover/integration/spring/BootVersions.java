package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.SpringBootVersion;

/**
 * The advice for an application whose versions do not work together. It names no Jedis version,
 * because Spring Data Redis may fail with both an older and a newer one than it was compiled for.
 */
@NullMarked
final class BootVersions {
  private BootVersions() {}

  static boolean isTooOld() {
    return String.valueOf(SpringBootVersion.getVersion()).matches("([12]|3\\.[0-4])\\..*");
  }

  /** Returns a sentence without its full stop. */
  static String problem() {
    return isTooOld()
        ? "Jedis Failover does not support Spring Boot " + SpringBootVersion.getVersion()
        : "The application's Spring Data Redis does not work with its Jedis (version "
            + JedisVersion.found()
            + ")";
  }

  /** Returns a sentence without its full stop. */
  static String remedy() {
    return (isTooOld() ? "Upgrade to Spring Boot 3.5 or later, and remove" : "Remove")
        + " any version that the build sets for Jedis or Spring Data Redis, such as jedis.version,"
        + " so that Spring Boot's dependency management selects both";
  }
}
