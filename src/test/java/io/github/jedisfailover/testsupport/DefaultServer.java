package io.github.jedisfailover.testsupport;

import io.github.jedisfailover.testing.RedisServers;
import java.util.Locale;
import java.util.Set;

/** The features of the server that {@link RedisServers#open()} starts on this machine. */
public final class DefaultServer {
  private static final String VERSION = readVersion();

  /** Only the commands that tests ask about are listed. */
  private static final Set<String> SINCE_7 =
      Set.of("blmpop", "bzmpop", "function", "lcs", "sort_ro", "zmpop");

  private DefaultServer() {}

  public static boolean isRedis6() {
    return VERSION.startsWith("6.");
  }

  public static boolean hasCommand(String name) {
    return !isRedis6() || !SINCE_7.contains(name.toLowerCase(Locale.ROOT));
  }

  private static String readVersion() {
    try (RedisServers servers = RedisServers.open()) {
      return servers.binary().version();
    }
  }
}
