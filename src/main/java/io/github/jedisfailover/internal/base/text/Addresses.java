package io.github.jedisfailover.internal.base.text;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Parses the addresses in settings, where the port is optional. */
@NullMarked
public final class Addresses {
  private static final int REDIS_PORT = 6379;
  private static final int SENTINEL_PORT = 26379;

  /** A number alone is a port without its host, which the JDK would take for an IPv4 address. */
  private static final Pattern HOST = Pattern.compile("(?!\\d+$)[\\w.-]+|\\[[^\\]]+]");

  private Addresses() {}

  /** Parses the address of a Redis server; the default port is 6379. */
  public static NodeAddress node(String text) {
    return parse(text, REDIS_PORT);
  }

  /** Parses the address of a monitor or a Sentinel; the default port is 26379. */
  public static NodeAddress monitor(String text) {
    return parse(text, SENTINEL_PORT);
  }

  /**
   * Parses the arguments of a setter for Redis servers. Each may be a comma-separated list.
   *
   * @param setting the name for messages
   */
  public static NodeAddress[] nodes(String setting, String... lists) {
    return parseAll(setting, lists, REDIS_PORT);
  }

  /** Works like {@link #nodes} for monitors and Sentinels. */
  public static NodeAddress[] monitors(String setting, String... lists) {
    return parseAll(setting, lists, SENTINEL_PORT);
  }

  private static NodeAddress[] parseAll(String setting, String[] lists, int defaultPort) {
    List<NodeAddress> addresses = new ArrayList<>();
    for (String list : lists) {
      for (String entry : Objects.requireNonNull(list, setting).split(",", -1)) {
        if (entry.isBlank()) {
          // The message omits the list, because another entry may be a URL with a password.
          throw new IllegalArgumentException(
              "%s must be a comma-separated list without empty entries, but entry %d is empty"
                  .formatted(setting, addresses.size() + 1));
        }
        try {
          addresses.add(parse(entry, defaultPort));
        } catch (IllegalArgumentException e) {
          throw new IllegalArgumentException(setting + ": " + e.getMessage(), e);
        }
      }
    }
    return addresses.toArray(NodeAddress[]::new);
  }

  private static NodeAddress parse(String text, int defaultPort) {
    String address = Objects.requireNonNull(text, "address").strip();
    return NodeAddress.parse(
        HOST.matcher(address).matches() ? address + ":" + defaultPort : address);
  }
}
