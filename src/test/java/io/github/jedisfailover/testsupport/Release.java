package io.github.jedisfailover.testsupport;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.jedisfailover.testing.RedisNode;

/** Assumptions for tests that need features which the oldest supported server lacks. */
public final class Release {
  private Release() {}

  /** Skips the test on Redis 6.2, which lacks the named feature. */
  public static void assume7(RedisNode node, String what) {
    String version = node.info("server").get("redis_version");
    assumeFalse(version.startsWith("6."), "skipped: Redis " + version + " has no " + what);
  }
}
