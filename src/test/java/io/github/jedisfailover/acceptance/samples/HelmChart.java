package io.github.jedisfailover.acceptance.samples;

import static io.github.jedisfailover.docs.Manifest.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testsupport.SearchPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.yaml.snakeyaml.Yaml;

/** Renders a copy of the chart with Helm, which connects to no cluster for that. */
public final class HelmChart {
  public static final Path SOURCE = KubernetesSample.DIRECTORY.resolve("redis");

  /** {@code helm template} omits the notes, so the copy renders them as a resource. */
  private static final String NOTES =
      """
      kind: Notes
      metadata: {name: {{ .Release.Name }}}
      text: {{ include (print .Template.BasePath "/NOTES.txt") . | quote }}
      """;

  final Path directory;

  /** Skips the test if Helm is missing. */
  public HelmChart(Path scratch) throws IOException {
    Assumptions.assumeTrue(
        SearchPath.find("helm").isPresent(),
        "Helm is not installed"
            + (SearchPath.find("micromamba").isEmpty() ? ", and neither is micromamba" : ""));
    directory = scratch.resolve("redis");
    try (Stream<Path> files = Files.walk(SOURCE)) {
      for (Path file : files.toList()) {
        Files.copy(file, directory.resolve(SOURCE.relativize(file)));
      }
    }
    Files.writeString(directory.resolve("templates/notes.yaml"), NOTES);
  }

  /** Replaces the copy with a chart that has this {@code Chart.yaml}, and contains the copy. */
  void makeSubchartOf(String parent) throws IOException {
    Path moved = Files.move(directory, directory.resolveSibling("moved"));
    Files.move(moved, Files.createDirectories(directory.resolve("charts")).resolve("redis"));
    Files.writeString(directory.resolve("Chart.yaml"), parent);
  }

  /** Replaces the copy's defaults, as {@code helm upgrade --reuse-values} does. */
  public void replaceDefaults(String values) throws IOException {
    Files.writeString(directory.resolve("values.yaml"), values);
  }

  /**
   * Makes the copy's lookups read the value {@code global.cluster}, which maps kinds and names to
   * resources. The empty name stands for the list of a kind.
   */
  void simulateCluster() throws IOException {
    try (Stream<Path> templates = Files.list(directory.resolve("templates"))) {
      for (Path template : templates.toList()) {
        Files.writeString(
            template,
            Files.readString(template)
                .replaceAll(
                    "lookup \"\\S+\" (\"\\w+\") \\S+ ([^\\s)]+)",
                    "dig $1 $2 (dict) \\$.Values.global.cluster"));
      }
    }
  }

  /** Returns the README's code blocks in a language, from the section with this heading. */
  static List<String> documented(String heading, String language) {
    String page = KubernetesSample.read("redis/README.md");
    assertThat(page).contains("# " + heading + "\n");
    String section = page.substring(page.indexOf("# " + heading + "\n")).split("\n#", 2)[0];
    return Pattern.compile("(?s)```(\\w*)\n(.*?)```")
        .matcher(section)
        .results()
        .filter(block -> block.group(1).equals(language))
        .map(block -> block.group(2))
        .toList();
  }

  record Result(int status, String output) {}

  /** The resources of one release. */
  public record Release(List<Map<String, Object>> resources) {
    List<Map<String, Object>> ofKind(String... kinds) {
      return resources.stream().filter(r -> List.of(kinds).contains(r.get("kind"))).toList();
    }

    Map<String, Object> resource(String kind, String name) {
      return ofKind(kind).stream()
          .filter(r -> name.equals(at(r, "metadata", "name")))
          .findFirst()
          .orElseThrow(() -> new AssertionError("The release has no " + kind + " " + name));
    }

    List<Map<String, Object>> workloads() {
      return ofKind("StatefulSet", "Deployment");
    }

    public Map<String, Object> servers() {
      return at(ofKind("StatefulSet"), 0, "spec");
    }

    String notes() {
      return at(ofKind("Notes"), 0, "text");
    }
  }

  /** Renders the release {@code shop}. A later file of values takes precedence. */
  public Release render(String... values) throws IOException {
    return renderAs("shop", values);
  }

  Release renderAs(String release, String... values) throws IOException {
    Result result = template(release, values);
    assertThat(result.status()).as(result.output()).isZero();
    List<Map<String, Object>> resources = new ArrayList<>();
    for (Object resource : new Yaml().loadAll(result.output())) {
      resources.add(at(resource));
    }
    resources.removeIf(Objects::isNull);
    return new Release(resources);
  }

  Result template(String release, String... values) throws IOException {
    return helm(List.of("template", release, directory.toString(), "--namespace", "db"), values);
  }

  Result upgrade(String... values) throws IOException {
    return helm(List.of("template", "shop", directory.toString(), "--is-upgrade"), values);
  }

  Result lint(String... values) throws IOException {
    return helm(List.of("lint", "--strict", SOURCE.toString()), values);
  }

  private Result helm(List<String> arguments, String... values) throws IOException {
    List<String> command = new ArrayList<>(List.of("helm"));
    command.addAll(arguments);
    for (String text : values) {
      Path file = Files.createTempFile(directory.getParent(), "values", ".yaml");
      command.add("--values=" + Files.writeString(file, text));
    }
    Process helm = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(helm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(helm.onExit().join().exitValue(), output);
  }
}
