package io.github.jedisfailover.samples.demo;

import java.util.LinkedHashMap;
import java.util.Map;

/** The client's settings with node election: those of the README, and those of the options. */
final class ElectionSettings {
  private ElectionSettings() {}

  /** Returns the properties, except {@code nodes}, in the order in which they are printed. */
  static Map<String, String> of(Options options) {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("preset", "recommended");
    if (options.setsDownAfter()) {
      settings.put("down-after", options.downAfterMillis() + "ms");
    }
    if (options.durable()) {
      settings.put("durability", "replicated");
      settings.put("copies", "1");
    }
    return settings;
  }

  static void print(Screen screen, Options options) {
    screen.say(
        "The client has the addresses of the nodes, these settings, and otherwise defaults:");
    of(options).forEach((name, value) -> screen.raw("           " + name + ": " + value));
  }
}
