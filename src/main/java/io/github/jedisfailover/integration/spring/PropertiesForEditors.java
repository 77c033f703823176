package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.Setting;
import io.github.jedisfailover.internal.base.settings.SpringOnlyProperty;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.json.JsonWriter;

/**
 * Writes {@code spring-configuration-metadata.json}, from which editors know the properties. Run by
 * the build; not in the library's jar.
 */
@NullMarked
final class PropertiesForEditors {
  /** Additions to the descriptions of the settings that behave differently with Spring. */
  private static final Map<String, String> WITH_SPRING =
      Map.ofEntries(
          Map.entry("user", "; spring.data.redis.username by default."),
          Map.entry("password", "; spring.data.redis.password by default."),
          Map.entry("database", "; spring.data.redis.database by default."),
          Map.entry("connectionName", "; spring.data.redis.client-name by default."),
          Map.entry("connectionTimeout", "; spring.data.redis.connect-timeout by default."),
          Map.entry("socketTimeout", "; spring.data.redis.timeout by default."),
          Map.entry("pool.maxTotal", "; spring.data.redis.jedis.pool.max-active by default."),
          Map.entry("pool.maxIdle", "; spring.data.redis.jedis.pool.max-idle by default."),
          Map.entry("pool.minIdle", "; spring.data.redis.jedis.pool.min-idle by default."),
          Map.entry("tls", "; spring.data.redis.ssl also enables TLS."),
          Map.entry("protocol", ". Spring Data expects RESP2."));

  /** Editors would mark {@code off} as an invalid duration without a hint. */
  private static final List<String> DURATIONS_WITH_OFF = List.of("unreachableAfter", "hungAfter");

  private PropertiesForEditors() {}

  /**
   * Writes the metadata.
   *
   * @param file the path of the output file
   */
  public static void main(String... file) throws IOException {
    Path path = Path.of(file[0]);
    Files.createDirectories(path.getParent());
    Files.writeString(path, JsonWriter.standard().writeToString(sorted(metadata())));
  }

  /** Sorts the keys of all maps, which makes the jar reproducible. */
  private static Object sorted(Object json) {
    if (json instanceof Map<?, ?> map) {
      Map<Object, Object> sorted = new TreeMap<>();
      map.forEach((key, value) -> sorted.put(key, sorted(value)));
      return sorted;
    }
    return json instanceof List<?> list
        ? list.stream().map(PropertiesForEditors::sorted).toList()
        : json;
  }

  private static Map<String, Object> metadata() {
    TreeSet<String> groups = new TreeSet<>();
    List<Map<String, Object>> properties = new ArrayList<>();
    List<Map<String, Object>> hints = new ArrayList<>();
    for (Setting setting : NamedSettings.table()) {
      String name = PropertyNames.property(setting.name());
      groups.add(name.substring(0, name.lastIndexOf('.')));
      properties.add(property(name, type(setting), about(setting), byDefault(setting)));
      if (DURATIONS_WITH_OFF.contains(setting.name())) {
        hints.add(hint(name, Map.of("off", ""), true));
      } else if (!setting.choices().isEmpty()) {
        // A read policy may continue after the listed keywords.
        hints.add(hint(name, setting.choices(), "readFrom".equals(setting.name())));
      }
    }
    for (SpringOnlyProperty own : SpringOnlyProperty.values()) {
      properties.add(
          property(
              PropertyNames.property(own.key()),
              own.type().getName(),
              own.description(),
              own.byDefault()));
    }
    hints.add(hint(CompatibilitySetting.PROPERTY, CompatibilitySetting.choices(), false));
    properties.add(
        property(
            "management.health.jedis-failover.enabled",
            "java.lang.Boolean",
            "Whether to enable the health check of the nodes and monitors.",
            true));
    return Map.of(
        "groups", groups.stream().map(PropertiesForEditors::group).toList(),
        "properties", properties,
        "hints", hints);
  }

  private static Map<String, Object> group(String name) {
    String type = JedisFailoverProperties.class.getName();
    return Map.of("name", name, "type", type, "sourceType", type);
  }

  private static Map<String, Object> property(
      String name, String type, String description, @Nullable Object byDefault) {
    Map<String, Object> property = new LinkedHashMap<>();
    property.put("name", name);
    property.put("type", type);
    property.put("description", description);
    if (name.startsWith(JedisFailoverProperties.PREFIX)) {
      property.put("sourceType", JedisFailoverProperties.class.getName());
    }
    if (byDefault != null) {
      property.put("defaultValue", byDefault);
    }
    return property;
  }

  private static String type(Setting setting) {
    String type = setting.type().getName();
    return setting.isList() ? "java.util.List<" + type + ">" : type;
  }

  private static String about(Setting setting) {
    String more = WITH_SPRING.get(setting.name());
    String about = setting.about();
    return more == null ? about : about.substring(0, about.length() - 1) + more;
  }

  private static @Nullable Object byDefault(Setting setting) {
    String text = setting.name().equals("protocol") ? "resp2" : setting.byDefault();
    if (text == null) {
      return null;
    }
    if (setting.isList()) {
      return List.of(text.split(","));
    }
    if (setting.type() == Integer.class) {
      return Integer.valueOf(text);
    }
    return setting.type() == Boolean.class ? Boolean.valueOf(text) : text;
  }

  private static Map<String, Object> hint(
      String name, Map<String, String> choices, boolean allowsOthers) {
    List<Map<String, String>> values = new ArrayList<>();
    choices.forEach(
        (value, text) ->
            values.add(
                text.isEmpty()
                    ? Map.of("value", value)
                    : Map.of("value", value, "description", text)));
    return allowsOthers
        ? Map.of("name", name, "values", values, "providers", List.of(Map.of("name", "any")))
        : Map.of("name", name, "values", values);
  }
}
