package io.github.jedisfailover.model;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** The Lua scripts that programs run. Their first argument is the increment of the counter. */
final class Scripts {
  static final String ADD = "return redis.call('INCRBY', KEYS[1], ARGV[1])";

  static final String ADD_SHA = sha1(ADD);

  static final String ADD_FUNCTION = "add";

  static final String LIBRARY =
      "#!lua name=model\nredis.register_function('%s', function(KEYS, ARGV) %s end)"
          .formatted(ADD_FUNCTION, ADD);

  /** Writes and then returns an error whose first word may be one of the server's own. */
  static final String ADD_AND_FAIL =
      "redis.call('INCRBY', KEYS[1], ARGV[1]) return redis.error_reply(ARGV[2])";

  static final String FAIL = "return redis.error_reply(ARGV[2])";

  static final String ECHO = "return ARGV[2]";

  static final String PUBLISH =
      "return redis.call('PUBLISH', '" + Deliveries.CHANNEL + "', ARGV[2])";

  /**
   * Keeps the server busy for longer than the 100 ms for which a read waits for the master. In
   * Redis 8, {@code TIME} does not advance during a script, and {@code os.clock} is available
   * instead.
   */
  private static final String SPIN =
      "local hasClock, clock = pcall(function() return os.clock end) "
          + "local function now() if hasClock then return clock() * 1000 end "
          + "local t = redis.call('TIME') return t[1] * 1000 + t[2] / 1000 end "
          + "local start = now() while now() - start < 130 do end ";

  static final String SLOW_ADD = SPIN + ADD;

  static final String SLOW_GET = SPIN + "return redis.call('GET', KEYS[1])";

  static final List<String> ERROR_WORDS =
      List.of(
          "BUSY",
          "READONLY",
          "LOADING",
          "MASTERDOWN",
          "NOREPLICAS",
          "CLUSTERDOWN",
          "UNBLOCKED",
          "NOSCRIPT",
          "NOPERM",
          "OOM",
          "EXECABORT",
          "WRONGTYPE",
          "ERR");

  private Scripts() {}

  private static String sha1(String text) {
    try {
      return HexFormat.of()
          .formatHex(
              MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM must provide SHA-1", e);
    }
  }
}
