package io.github.jedisfailover.internal.program.cli.monitor;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Parses YAML into names with dots. Values keep their spelling, because YAML's types would turn the
 * password {@code 0123} into 83.
 */
@NullMarked
final class YamlText {
  private static final String TAGS = "tag:yaml.org,2002:";

  private YamlText() {}

  /** Returns all entries in their order. A value is a text or a list of texts. */
  static List<Map.Entry<String, Object>> read(String text) {
    List<Map.Entry<String, Object>> entries = new ArrayList<>();
    try {
      LoaderOptions options = new LoaderOptions();
      options.setMergeOnCompose(true);
      Yaml yaml = new Yaml(options);
      for (Node document : yaml.composeAll(new StringReader(text))) {
        if (document instanceof ScalarNode scalar && scalar.getValue().isEmpty()) {
          continue;
        }
        if (!entries.isEmpty()) {
          throw wrong(document, "starts a second document. Spring's profiles are not supported");
        }
        if (!(document instanceof MappingNode)) {
          throw wrong(document, "must have the form 'name: value'");
        }
        add("", document, entries);
      }
    } catch (YAMLException e) {
      // The parser's message quotes the line, which may contain a password.
      throw new IllegalArgumentException(
          (e instanceof MarkedYAMLException marked
                  ? "line " + (marked.getProblemMark().getLine() + 1)
                  : "the file")
              + " is not valid YAML. Indent with spaces, and quote values with special characters");
    }
    return entries;
  }

  private static void add(String name, Node node, List<Map.Entry<String, Object>> entries) {
    if (node.isTwoStepsConstruction()) {
      throw wrong(node, "has an anchor that contains itself");
    }
    if (node instanceof MappingNode map && !isList(name)) {
      for (NodeTuple entry : map.getValue()) {
        String key = text(entry.getKeyNode());
        add(name.isEmpty() ? key : name + "." + key, entry.getValueNode(), entries);
      }
    } else if (node instanceof MappingNode pairs) {
      entries.add(
          Map.entry(
              name,
              pairs.getValue().stream()
                  .map(pair -> text(pair.getKeyNode()) + "=" + text(pair.getValueNode()))
                  .toList()));
    } else if (node instanceof SequenceNode list && isList(name)) {
      entries.add(Map.entry(name, list.getValue().stream().map(YamlText::text).toList()));
    } else {
      // Another part of an application's file may have lists of any shape.
      entries.add(Map.entry(name, node instanceof SequenceNode ? "" : text(node)));
    }
  }

  private static boolean isList(String path) {
    String name = NamedSettings.canonical(path.replaceFirst("(?i)^jedis[-_]?failover\\.", ""));
    return NamedSettings.table().stream().anyMatch(s -> s.isList() && s.name().equals(name));
  }

  private static String text(Node node) {
    if (node instanceof ScalarNode scalar && scalar.getTag().startsWith(TAGS)) {
      return scalar.getValue();
    }
    throw wrong(node, "must have a plain value. Quote values with special characters");
  }

  private static IllegalArgumentException wrong(Node node, String problem) {
    return new IllegalArgumentException(
        "line " + (node.getStartMark().getLine() + 1) + " " + problem);
  }
}
