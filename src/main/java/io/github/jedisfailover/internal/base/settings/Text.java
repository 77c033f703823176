package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.internal.base.text.Addresses;
import io.github.jedisfailover.internal.base.text.Checks;
import io.github.jedisfailover.internal.base.text.Parsed;
import io.github.jedisfailover.internal.base.text.Shown;
import io.github.jedisfailover.internal.base.text.Spelling;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * One value as it was given, read as what its setting is.
 *
 * @param name the setting, for messages
 */
record Text(String name, String value) {
  /** Says the rule and the value. */
  IllegalArgumentException wrong(String rule) {
    return new IllegalArgumentException(name + " must be " + rule + Shown.was(value));
  }

  int number(int min, int max) {
    int number;
    try {
      number = Integer.parseInt(value.trim());
    } catch (NumberFormatException e) {
      throw wrong("a whole number in " + min + ".." + max);
    }
    return Checks.between(name, number, min, max);
  }

  /** Reads a number of bytes. As in Spring, the units KB, MB and GB are powers of 1,024. */
  long bytes() {
    return Parsed.bytes(value.trim())
        .orElseThrow(() -> wrong("a size such as 65536, 512KB, 64MB or 2GB"));
  }

  boolean truth() {
    return switch (value.trim().toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw wrong("true or false");
    };
  }

  Duration duration() {
    return Parsed.duration(value.trim())
        .orElseThrow(() -> wrong("a duration with its unit, such as 500ms, 2s, 5m, 1h or PT2S"));
  }

  Duration duration(Duration min, Duration max) {
    return Checks.between(name, duration(), min, max);
  }

  /** Returns whether the value is {@code off}, which a YAML 1.1 parser turns into a boolean. */
  boolean isOff() {
    return value.trim().matches("(?i)off|false");
  }

  /** Parts between commas. */
  List<String> list() {
    return Addresses.entries(name, value);
  }

  NodeAddress address() {
    return Addresses.parseEntry(name, value, NodeAddress::parse);
  }

  /**
   * Addresses and what belongs to each, {@code a:1=x,b:1=y}.
   *
   * @param form of a pair, for messages
   */
  Map<NodeAddress, String> pairs(String form, Function<String, NodeAddress> parser) {
    Map<NodeAddress, String> pairs = new LinkedHashMap<>();
    for (String pair : list()) {
      String[] sides = pair.split("=", -1);
      int entry = pairs.size() + 1;
      if (sides.length != 2) {
        throw new IllegalArgumentException(
            "%s must be a comma-separated list of %s, but entry %d has another form"
                .formatted(name, form, entry));
      }
      NodeAddress address = Addresses.parseEntry(name + ", entry " + entry, sides[0], parser);
      if (pairs.put(address, sides[1].trim()) != null) {
        throw new IllegalArgumentException(
            "%s must name each address once, but entry %d repeats one".formatted(name, entry));
      }
    }
    return pairs;
  }

  NodeAddress[] addresses(int max, Function<String, NodeAddress> parser) {
    List<NodeAddress> addresses = List.of(Addresses.parseAll(name, parser, value));
    if (addresses.size() > max) {
      throw new IllegalArgumentException(
          name + " must be 1.." + max + " addresses, was " + addresses.size());
    }
    Addresses.requireDistinct(name, addresses);
    return addresses.toArray(NodeAddress[]::new);
  }

  /** Constants by their names, in any case and with or without underscores: readFrom, READ_FROM. */
  <E> E oneOf(List<E> constants, Function<E, String> constantName) {
    return oneOf(value.trim(), constants, constantName);
  }

  <E> E oneOf(String word, List<E> constants, Function<E, String> constantName) {
    String wanted = Spelling.plain(word);
    return constants.stream()
        .filter(c -> Spelling.plain(constantName.apply(c)).equals(wanted))
        .findFirst()
        .orElseThrow(
            () ->
                wrong(
                    "one of "
                        + String.join(
                            ", ", constants.stream().map(constantName).map(Text::camel).toList())));
  }

  /** {@code REPLICA_PREFERRED} as {@code replicaPreferred}. */
  static String camel(String constant) {
    StringBuilder camel = new StringBuilder();
    boolean upper = false;
    for (char c : constant.toCharArray()) {
      if (c == '_') {
        upper = true;
      } else {
        camel.append(upper ? c : Character.toLowerCase(c));
        upper = false;
      }
    }
    return camel.toString();
  }
}
