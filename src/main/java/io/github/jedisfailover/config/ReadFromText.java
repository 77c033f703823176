package io.github.jedisfailover.config;

import io.github.jedisfailover.internal.base.text.Parsed;
import io.github.jedisfailover.internal.base.text.Shown;
import io.github.jedisfailover.internal.base.text.Spelling;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;

/** The text form of a read policy. */
final class ReadFromText {
  private ReadFromText() {}

  static ReadFrom parse(String text) {
    Objects.requireNonNull(text, "readFrom");
    String[] parts = text.trim().split(";");
    ReadFrom policy = named(parts.length == 0 ? "" : parts[0].trim(), text);
    for (int i = 1; i < parts.length; i++) {
      policy = add(policy, parts[i].trim(), text);
    }
    return policy;
  }

  private static ReadFrom named(String name, String text) {
    return Arrays.stream(ReadFrom.Order.values())
        .filter(o -> Spelling.plain(o.name()).equals(Spelling.plain(name)))
        .findFirst()
        .map(ReadFrom::of)
        .orElseThrow(
            () -> refused("begin with one of " + Arrays.toString(ReadFrom.Order.values()), text));
  }

  private static ReadFrom add(ReadFrom policy, String option, String text) {
    int equals = option.indexOf('=');
    String value = option.substring(equals + 1).trim();
    try {
      return switch (Spelling.plain(equals < 0 ? option : option.substring(0, equals).trim())) {
        case "subnet" -> policy.inSubnet(value.split("\\+"));
        case "within" -> policy.within(duration(value));
        case "withinbytes" -> policy.withinBytes(Long.parseLong(value));
        default -> throw refused("have only the options subnet, within and withinBytes", text);
      };
    } catch (NumberFormatException e) {
      throw refused(
          "have a duration with its unit for within, and a whole number for withinBytes", text);
    }
  }

  private static Duration duration(String value) {
    return Parsed.duration(value).orElseThrow(() -> new NumberFormatException("no unit"));
  }

  private static IllegalArgumentException refused(String rule, String text) {
    return new IllegalArgumentException("readFrom must " + rule + Shown.was(text));
  }
}
