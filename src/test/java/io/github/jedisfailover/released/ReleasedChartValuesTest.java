package io.github.jedisfailover.released;

import io.github.jedisfailover.acceptance.samples.HelmChart;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/**
 * The Helm chart still accepts every released value. Its schema rejects unknown names, so a removed
 * one would fail {@code helm upgrade}.
 */
class ReleasedChartValuesTest {
  private final Facts facts = new Facts();
  private Map<?, ?> definitions = Map.of();

  @Test
  void valuesAreKept() throws IOException {
    Map<?, ?> schema =
        new Yaml().load(Files.readString(HelmChart.SOURCE.resolve("values.schema.json")));
    definitions = (Map<?, ?>) schema.get("definitions");
    addProperties("", schema);
    ReleasedList.of("chart-values").check(facts);
  }

  private void addProperties(String prefix, Map<?, ?> schema) {
    if (schema.get("properties") instanceof Map<?, ?> properties) {
      properties.forEach((name, property) -> add(prefix + name, resolved(property)));
    }
  }

  private void add(String name, Map<?, ?> schema) {
    facts.add(name);
    if (schema.get("enum") instanceof List<?> choices) {
      choices.forEach(choice -> facts.add(name + "=" + choice));
    }
    // The schema names entries of config only to restrict them, and accepts all others.
    if (!name.equals("config")) {
      addProperties(name + ".", schema);
    }
  }

  private Map<?, ?> resolved(Object property) {
    if (!(property instanceof Map<?, ?> schema)) {
      return Map.of();
    }
    return schema.get("$ref") instanceof String reference
        ? resolved(definitions.get(reference.substring(reference.lastIndexOf('/') + 1)))
        : schema;
  }
}
