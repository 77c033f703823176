package io.github.jedisfailover.samples.demo;

import java.util.LinkedHashMap;
import java.util.Map;

/** The client's settings with node election, which only the demo's options add to the nodes. */
final class ElectionSettings {
  private ElectionSettings() {}

  /** Returns the properties, except {@code nodes}, in the order in which they are printed. */
  static Map<String, String> of(Options options) {
    Map<String, String> settings = new LinkedHashMap<>();
    if (options.setsDownAfter()) {
      settings.put("down-after", options.downAfterMillis() + "ms");
    }
    if (options.async()) {
      settings.put("durability", "async");
    }
    return settings;
  }

  static void print(Screen screen, Options options) {
    Map<String, String> settings = of(options);
    screen.say(
        settings.isEmpty()
            ? "The client's only setting is the addresses of the nodes."
            : "The client has the addresses of the nodes, these settings, and otherwise defaults:");
    settings.forEach((name, value) -> screen.raw("           " + name + ": " + value));
  }
}
