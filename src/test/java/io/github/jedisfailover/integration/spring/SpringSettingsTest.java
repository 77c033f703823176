package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Properties, their metadata and the documentation say the same. */
class SpringSettingsTest {
  private static final Path METADATA =
      Path.of("target", "classes", "META-INF", "spring-configuration-metadata.json");
  private static final Path PAGE = Path.of("src", "site", "markdown", "configuration.md");
  private static final Path PORTS = PAGE.resolveSibling("reference/ports.md");
  private static final Pattern ROW =
      Pattern.compile("^\\| `([\\w.]+)` \\| `([^`]+)` \\|", Pattern.MULTILINE);

  @Test
  void everySettingHasAPropertyWithTypeAndText() throws IOException {
    Map<String, JsonObject> properties = metadata();
    TreeSet<String> expected =
        NamedSettings.names().stream()
            .map(PropertyNames::property)
            .collect(Collectors.toCollection(TreeSet::new));
    expected.add("jedis-failover.enabled");
    expected.add(CacheableFallback.PROPERTY);
    expected.add(ReactiveSetting.PROPERTY);
    expected.add("jedis-failover.observations");
    expected.add(CompatibilitySetting.PROPERTY);
    expected.add("management.health.jedis-failover.enabled");

    assertThat(properties.keySet()).containsExactlyInAnyOrderElementsOf(expected);
    assertThat(properties.values())
        .allSatisfy(p -> assertThat(p.keySet()).contains("type", "description"));
  }

  @Test
  void theMetadataHasTheDefaultsOfTheDocumentation() throws IOException {
    Map<String, JsonObject> properties = metadata();
    Matcher row = ROW.matcher(Files.readString(PAGE) + Files.readString(PORTS));
    int compared = 0;
    while (row.find()) {
      JsonObject property = properties.get(PropertyNames.property(row.group(1)));
      if (property != null && !row.group(1).equals("protocol")) {
        assertThat(plain(property.get("defaultValue"))).as(row.group(1)).isEqualTo(plain(row));
        compared++;
      }
    }
    assertThat(compared).isGreaterThan(40);
  }

  @Test
  void editorsAcceptOffBesideADuration() throws IOException {
    JsonObject root = JsonParser.parseString(Files.readString(METADATA)).getAsJsonObject();
    for (String name : List.of("hung-after", "unreachable-after")) {
      assertThat(root.getAsJsonArray("hints"))
          .contains(
              JsonParser.parseString(
                  "{name: 'jedis-failover.%s', values: [{value: 'off'}], providers: [{name: 'any'}]}"
                      .formatted(name)));
    }
  }

  /** The order of {@code Map.of} differs between JVMs, so each build would have another jar. */
  @Test
  void theMetadataHasSortedKeys() throws IOException {
    assertSortedKeys(JsonParser.parseString(Files.readString(METADATA)));
  }

  private static void assertSortedKeys(JsonElement element) {
    if (element instanceof JsonObject object) {
      assertThat(new ArrayList<>(object.keySet())).isSorted();
      object.entrySet().forEach(entry -> assertSortedKeys(entry.getValue()));
    } else if (element.isJsonArray()) {
      element.getAsJsonArray().forEach(SpringSettingsTest::assertSortedKeys);
    }
  }

  private static String plain(Matcher row) {
    return row.group(2).replace("-", "").toLowerCase(Locale.ROOT);
  }

  private static String plain(JsonElement value) {
    JsonElement single =
        value != null && value.isJsonArray() ? value.getAsJsonArray().get(0) : value;
    return single == null ? "none" : single.getAsString().replace("-", "").toLowerCase(Locale.ROOT);
  }

  private static Map<String, JsonObject> metadata() throws IOException {
    Map<String, JsonObject> properties = new LinkedHashMap<>();
    JsonObject root = JsonParser.parseString(Files.readString(METADATA)).getAsJsonObject();
    root.getAsJsonArray("properties")
        .forEach(
            p -> properties.put(p.getAsJsonObject().get("name").getAsString(), (JsonObject) p));
    return properties;
  }

  @Test
  void everyPropertyArrivesUnderItsName() throws IOException {
    Map<String, Object> source = new LinkedHashMap<>();
    metadata().forEach((name, p) -> source.put(name, example(p.get("type").getAsString())));
    source.values().removeIf(v -> v == null);
    JedisFailoverProperties bound =
        new JedisFailoverProperties(new Binder(new MapConfigurationPropertySource(source)));

    TreeSet<String> expected = new TreeSet<>(NamedSettings.names());
    expected.remove("without");
    assertThat(bound.values().all().keySet()).containsExactlyInAnyOrderElementsOf(expected);
    assertThat(bound.toString()).contains("callTimeout").doesNotContain("=");
  }

  /** {@code null} for what is not looked at. */
  private static String example(String type) {
    if (type.contains("SentinelDeparture")) {
      return null;
    }
    if (type.contains("SideEffect")) { // a list
      return "last-write-wins";
    }
    return switch (type) {
      case "java.time.Duration" -> "3s";
      case "java.lang.Integer" -> "7";
      case "java.lang.Boolean" -> "true";
      default -> type.startsWith("io.github") ? firstOf(type) : "a";
    };
  }

  private static String firstOf(String choices) {
    try {
      return Class.forName(choices).getEnumConstants()[0].toString();
    } catch (ClassNotFoundException e) {
      throw new IllegalArgumentException(choices, e);
    }
  }

  /** A file that is read as UTF-8 keeps the mark as one character, which Boot skips in a name. */
  @Test
  void aDecodedByteOrderMarkDropsNoSetting() {
    StandardEnvironment environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(new MapPropertySource("file", Map.of("\uFEFFjedis-failover.master-name", "a")));
    assertThat(JedisFailoverProperties.of(environment).values().all())
        .containsEntry("masterName", "a");
  }

  /** YAML makes truth values of these words. */
  @Test
  void onAndOffNeedNoQuotes() throws IOException {
    assertThat(BoundSettings.of("jedis-failover.shared-connections: on", "yml"))
        .containsValue(SharedConnections.ON);
    assertThat(BoundSettings.of("jedis-failover.shared-connections: off", "yml"))
        .containsValue(SharedConnections.OFF);
  }
}
