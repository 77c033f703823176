package io.github.jedisfailover.internal.program.cli.monitor;

import io.github.jedisfailover.internal.base.runtime.SavedText;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.SettingMap;
import io.github.jedisfailover.internal.base.settings.SpringOnlyProperty;
import io.github.jedisfailover.internal.base.text.Shown;
import io.github.jedisfailover.internal.base.text.Spelling;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the file of {@code --config}. If it has names below {@code jedis-failover}, only those
 * count, so that a Spring application's file can be used.
 */
@NullMarked
final class SettingsFile {
  /** The only property of Spring that the result contains, and only with the value lettuce. */
  static final String COMPATIBILITY = "compatibility";

  private static final String LETTUCE = "lettuce";
  private static final String SECTION = "jedisfailover";
  private static final List<String> SPRING_ONLY =
      Stream.of(SpringOnlyProperty.values()).map(own -> Spelling.plain(own.key())).toList();
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^:}]+)(?::([^}]*))?}");
  private static final Pattern SENTINEL_DIRECTIVE = Pattern.compile("(?im)^\\h*sentinel\\h+[a-z]");

  private SettingsFile() {}

  /**
   * @param environment supplies the values of {@code ${NAME}} and {@code ${NAME:default}}
   * @throws IllegalArgumentException naming the file and the cause, and never a password
   */
  static Map<String, String> read(Path file, Map<String, String> environment) {
    try {
      String text = SavedText.read(file);
      rejectSentinelConf(text);
      boolean yaml = file.toString().toLowerCase(Locale.ROOT).matches(".*\\.(ya?ml|json)");
      Map<String, Object> named =
          section(
              yaml ? YamlText.read(text) : PropertiesText.read(text, SettingsFile::isInSection));
      boolean fromLettuce = comesFromLettuce(named, environment);
      named.keySet().removeIf(name -> SPRING_ONLY.contains(Spelling.plain(name)));
      Map<String, String> settings = SettingMap.flat(named);
      if (settings.isEmpty()) {
        throw new IllegalArgumentException("the file has no settings");
      }
      if (!yaml) {
        settings.forEach(SettingsFile::rejectQuotes);
      }
      settings.replaceAll((name, value) -> value(name, value, environment));
      settings
          .values()
          .removeIf(String::isEmpty); // As in Spring, an empty placeholder sets nothing.
      if (fromLettuce) {
        settings.put(COMPATIBILITY, LETTUCE);
      }
      return settings;
    } catch (IOException e) {
      throw new IllegalArgumentException("--config must be a readable file" + Shown.was(file));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
  }

  /** An application's file may contain any text outside this library's section. */
  private static void rejectSentinelConf(String text) {
    if (SENTINEL_DIRECTIVE.matcher(text).find()
        && text.lines()
            .noneMatch(line -> Spelling.plain(line).matches("[\\s\"']*" + SECTION + ".*"))) {
      throw new IllegalArgumentException(
          "this is a sentinel.conf, which only the standalone monitor (jedis-failover-sentinel) reads. Run that program, or give --config this library's settings as YAML or properties");
    }
  }

  private static Map<String, Object> section(List<Map.Entry<String, Object>> entries) {
    boolean shared = entries.stream().anyMatch(entry -> isInSection(entry.getKey()));
    Map<String, Object> named = new LinkedHashMap<>();
    for (Map.Entry<String, Object> entry : entries) {
      String key = entry.getKey();
      if (!shared || isInSection(key)) {
        String name = shared ? key.substring(key.indexOf('.') + 1) : key;
        if (named.put(name, entry.getValue()) != null) {
          throw new IllegalArgumentException(
              NamedSettings.shownName(name) + " is given twice. Remove one of the values");
        }
      }
    }
    return named;
  }

  private static boolean comesFromLettuce(
      Map<String, Object> named, Map<String, String> environment) {
    return named.entrySet().stream()
        .filter(entry -> Spelling.plain(entry.getKey()).equals(COMPATIBILITY))
        .map(entry -> PLACEHOLDER.matcher(String.valueOf(entry.getValue())))
        .map(
            text ->
                text.replaceAll(
                    found ->
                        Matcher.quoteReplacement(
                            environment.getOrDefault(
                                found.group(1), String.valueOf(found.group(2))))))
        .anyMatch(driver -> driver.strip().equalsIgnoreCase(LETTUCE));
  }

  private static boolean isInSection(String key) {
    return Spelling.plain(key).startsWith(SECTION + ".");
  }

  private static void rejectQuotes(String name, String value) {
    if (value.matches("\".*\"|'.*'")) {
      throw new IllegalArgumentException(
          NamedSettings.shownName(name)
              + " is quoted. Remove the quotes, which a properties file treats as part of the value");
    }
  }

  private static String value(String name, String written, Map<String, String> environment) {
    boolean known = NamedSettings.names().contains(name);
    if (!known && written.replace("=", "").isBlank()) {
      throw new IllegalArgumentException(
          "a line has an unknown name and no value. It is not shown, because it may be a password");
    }
    if (written.isEmpty()) {
      throw new IllegalArgumentException(
          NamedSettings.shownName(name)
              + " needs one value. In YAML, quote a value that starts with # or [");
    }
    if (written.indexOf('\uFFFD') >= 0) {
      throw new IllegalArgumentException(
          NamedSettings.shownName(name) + " is not valid UTF-8. Save the file as UTF-8");
    }
    return PLACEHOLDER
        .matcher(written)
        .replaceAll(
            placeholder -> {
              String value = environment.getOrDefault(placeholder.group(1), placeholder.group(2));
              if (value == null) {
                String variable = placeholder.group(1);
                throw new IllegalArgumentException(
                    NamedSettings.shownName(name)
                        + " needs an environment variable that is not set"
                        + (variable.matches("[A-Z_][A-Z0-9_]*") ? ": " + variable : ""));
              }
              return Matcher.quoteReplacement(value);
            });
  }
}
