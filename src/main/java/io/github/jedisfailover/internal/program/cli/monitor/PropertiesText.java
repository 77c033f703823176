package io.github.jedisfailover.internal.program.cli.monitor;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Predicate;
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

  /**
   * Returns all entries in their order, also those with the same name.
   *
   * @param isOurs if it accepts any line, the other lines belong to an application and are not
   *     checked
   */
  static List<Map.Entry<String, Object>> read(String text, Predicate<String> isOurs)
      throws IOException {
    List<String> lines = text.lines().map(String::stripLeading).toList();
    boolean shared = lines.stream().anyMatch(isOurs);
    boolean checked = false;
    boolean continued = false;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).replace("\\\\", "");
      checked = continued ? checked : !shared || isOurs.test(line);
      continued = line.endsWith("\\");
      if (checked && !line.matches("\\s*[#!].*") && LONE_BACKSLASH.matcher(line).find()) {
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
