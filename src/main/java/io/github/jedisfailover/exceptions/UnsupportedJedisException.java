package io.github.jedisfailover.exceptions;

/**
 * The Jedis on the class path is older than this library needs. The usual reason is a dependency
 * management that pins it, Spring Boot's for one; the message tells what to write. Unlike the
 * others here no outcome of a call, hence no {@code JedisException}.
 */
public class UnsupportedJedisException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /** The release on the class path. */
  private final String found;

  /** The oldest release that will do. */
  private final String needed;

  /**
   * With a message that tells what to do.
   *
   * @param found the release on the class path, or {@code unknown}
   * @param needed the oldest release that will do
   */
  public UnsupportedJedisException(String found, String needed) {
    super(
        "Jedis Failover needs Jedis "
            + needed
            + " or later, but the class path has "
            + release(found)
            + ". "
            + remedy(needed));
    this.found = found;
    this.needed = needed;
  }

  private static String release(String found) {
    return found.equals("unknown") ? "an older version" : "Jedis " + found;
  }

  private static String remedy(String needed) {
    return "If Spring Data Redis uses Jedis, use Spring Boot 3.5 or later with the Jedis version"
        + " that it manages. Otherwise, declare the dependency redis.clients:jedis:"
        + needed
        + " or later in the application's own pom.xml or build.gradle. If a dependency needs"
        + " the older Jedis, remove Jedis Failover from this application, and connect through a"
        + " Sentinel port or a proxy (see other-clients.md#older-jedis in the manual).";
  }

  /**
   * The release on the class path.
   *
   * @return the release, or {@code unknown}
   */
  public String found() {
    return found;
  }

  /**
   * The oldest release that will do.
   *
   * @return the release
   */
  public String needed() {
    return needed;
  }

  /**
   * What to write, and where.
   *
   * @return the text
   */
  public String remedy() {
    return remedy(needed);
  }
}
