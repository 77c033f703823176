package io.github.jedisfailover.internal.program.cli.monitor;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Parses Java properties, and rejects the lines that {@link Properties} would silently misread. */
@NullMarked
final class PropertiesText {
  /** A backslash that escapes nothing, as in a Windows path, would be dropped. */
  private static final Pattern LONE_BACKSLASH =
      Pattern.compile("\\\\(?![\\\\:=#! n]|u\\p{XDigit}{4}|$)");

  private PropertiesText() {}

  /** Returns all entries in their order, also those with the same name. */
  static List<Map.Entry<String, Object>> read(String text) throws IOException {
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).replace("\\\\", "");
      if (!line.matches("\\s*[#!].*") && LONE_BACKSLASH.matcher(line).find()) {
        throw new IllegalArgumentException(
            "line " + (i + 1) + " has a single backslash. Write two, or use slashes in a path");
      }
    }
    List<Map.Entry<String, Object>> entries = new ArrayList<>();
    new Properties() {
      @Override
      public @Nullable Object put(Object name, Object value) {
        entries.add(Map.entry(name.toString(), value.toString().stripTrailing()));
        return null;
      }
    }.load(new StringReader(text));
    return entries;
  }
}
