package io.github.jedisfailover.integration.micrometer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * One of the alert rules that users copy into their Prometheus configuration.
 *
 * @param runbook a link to a section of the documentation
 */
public record AlertRule(
    String alert, String expr, String severity, String summary, String runbook) {
  private static final Path FILE = Path.of("samples/grafana/alerts.yml");

  /** Reads all rules, and throws if the file has an unexpected structure. */
  public static List<AlertRule> all() throws IOException {
    Map<?, ?> file =
        new Yaml(new SafeConstructor(new LoaderOptions())).load(Files.readString(FILE));
    return ((List<?>) file.get("groups"))
        .stream()
            .flatMap(group -> ((List<?>) ((Map<?, ?>) group).get("rules")).stream())
            .map(rule -> of((Map<?, ?>) rule))
            .toList();
  }

  /** The names of the metrics that the rule reads. */
  public Set<String> metrics() {
    return DashboardQueries.names(List.of(expr));
  }

  private static AlertRule of(Map<?, ?> rule) {
    Map<?, ?> labels = (Map<?, ?>) rule.get("labels");
    Map<?, ?> annotations = (Map<?, ?>) rule.get("annotations");
    return new AlertRule(
        (String) rule.get("alert"),
        (String) rule.get("expr"),
        (String) labels.get("severity"),
        (String) annotations.get("summary"),
        (String) annotations.get("runbook"));
  }
}
