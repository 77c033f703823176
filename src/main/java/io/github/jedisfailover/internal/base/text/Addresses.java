package io.github.jedisfailover.internal.base.text;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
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
    return parseAll(setting, Addresses::node, lists);
  }

  /** Works like {@link #nodes} for monitors and Sentinels. */
  public static NodeAddress[] monitors(String setting, String... lists) {
    return parseAll(setting, Addresses::monitor, lists);
  }

  /** Parses comma-separated lists. An error gives an entry's position, and never its text. */
  public static NodeAddress[] parseAll(
      String setting, Function<String, NodeAddress> parser, String... lists) {
    List<NodeAddress> addresses = new ArrayList<>();
    for (String entry : entries(setting, lists)) {
      addresses.add(parseEntry(setting + ", entry " + (addresses.size() + 1), entry, parser));
    }
    return addresses.toArray(NodeAddress[]::new);
  }

  /** Splits comma-separated lists, and rejects an empty entry. */
  public static List<String> entries(String setting, String... lists) {
    List<String> entries = new ArrayList<>();
    for (String list : lists) {
      for (String entry : Objects.requireNonNull(list, setting).split(",", -1)) {
        if (entry.isBlank()) {
          throw new IllegalArgumentException(
              "%s must be a comma-separated list without empty entries, but entry %d is empty"
                  .formatted(setting, entries.size() + 1));
        }
        entries.add(entry.strip());
      }
    }
    return entries;
  }

  /** Parses one address. An error begins with the place where it was given. */
  public static NodeAddress parseEntry(
      String place, String text, Function<String, NodeAddress> parser) {
    try {
      return parser.apply(text.strip());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(place + ": " + e.getMessage(), e);
    }
  }

  /** Rejects a list that has an address twice. */
  public static void requireDistinct(String setting, List<NodeAddress> addresses) {
    for (int i = 0; i < addresses.size(); i++) {
      int first = addresses.indexOf(addresses.get(i));
      if (first < i) {
        throw new IllegalArgumentException(
            "%s must be different addresses, but entry %d repeats entry %d"
                .formatted(setting, i + 1, first + 1));
      }
    }
  }

  private static NodeAddress parse(String text, int defaultPort) {
    String address = Objects.requireNonNull(text, "address").strip();
    return NodeAddress.parse(
        HOST.matcher(address).matches() ? address + ":" + defaultPort : address);
  }
}
