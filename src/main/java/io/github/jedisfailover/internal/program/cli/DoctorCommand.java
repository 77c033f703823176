package io.github.jedisfailover.internal.program.cli;

import io.github.jedisfailover.internal.base.text.Shown;
import io.github.jedisfailover.internal.program.cli.console.CliEnvironment;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.Json;
import io.github.jedisfailover.internal.program.cli.deployment.Collector;
import io.github.jedisfailover.internal.program.cli.deployment.ConnectionOptions;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentAccess;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentReader;
import io.github.jedisfailover.internal.program.doctor.Doctor;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.Finding;
import io.github.jedisfailover.internal.program.doctor.Rule;
import io.github.jedisfailover.internal.program.doctor.Severity;
import io.github.jedisfailover.internal.program.doctor.Unchecked;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What is dangerous. */
@Command(
    name = "doctor",
    description = {
      "Checks a deployment for risks and explains how to fix them.",
      "Changes nothing. Exits with status 1 if it finds a danger or a warning."
    },
    mixinStandardHelpOptions = true,
    footer = {
      "",
      "Examples:",
      "  jedis-failover doctor --sentinels 10.0.1.1:26379",
      "  jedis-failover doctor -s m1:26379 --fail-on danger --json",
      "  jedis-failover doctor -n 10.0.0.1:6379 --ignore unmonitored"
    })
final class DoctorCommand implements Callable<Integer> {
  private static final int LONGEST_SAMPLE_SECONDS = 60;

  private final CliEnvironment around;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Option(names = "--json", description = "Print one JSON object instead of text.")
  private boolean json;

  @Option(
      names = "--fail-on",
      paramLabel = "SEVERITY",
      defaultValue = "warning",
      description =
          "Lowest severity that causes exit status 1: danger, warning or note"
              + " (default: ${DEFAULT-VALUE}).")
  private Severity failOn;

  @Option(
      names = "--ignore",
      split = ",",
      paramLabel = "RULE",
      description = "Findings to leave out of the report.")
  private List<String> ignore = List.of();

  @Option(
      names = "--sample",
      paramLabel = "SECONDS",
      defaultValue = "1",
      description =
          "How long to sample reads and writes; 0 disables it (default:" + " ${DEFAULT-VALUE}).")
  private int sample;

  DoctorCommand(CliEnvironment around) {
    this.around = around;
  }

  @Override
  public Integer call() {
    if (sample < 0 || sample > LONGEST_SAMPLE_SECONDS) {
      throw new IllegalArgumentException(
          "--sample must be 0.." + LONGEST_SAMPLE_SECONDS + " (seconds), was " + sample);
    }
    List<String> rules = Arrays.stream(Rule.values()).map(Rule::code).toList();
    if (!rules.containsAll(ignore)) {
      // Only the whole list shows whether it is a connection string.
      throw new IllegalArgumentException(
          "--ignore must be one of " + rules + Shown.was(String.join(",", ignore)));
    }
    DeploymentAccess target = DeploymentReader.read(connection, around.environment());
    try (Collector collector = new Collector(target)) {
      Facts facts = collector.examine(Duration.ofSeconds(sample));
      List<Finding> findings =
          Doctor.examine(facts).stream().filter(f -> !ignore.contains(f.rule().code())).toList();
      int status = exit(facts, findings);
      if (json) {
        around.terminal().out().println(Json.text(json(facts, findings, status)));
      } else {
        DoctorText.lines(facts, findings, around.terminal())
            .forEach(around.terminal().out()::println);
        around.terminal().remark(collector.others(facts));
        around.terminal().remark(LocalGroup.remark(facts, findings));
      }
      around.terminal().out().flush();
      return status;
    }
  }

  private int exit(Facts facts, List<Finding> findings) {
    if (!facts.heard()) {
      return Exit.UNREACHABLE;
    }
    boolean found =
        findings.stream()
            .filter(f -> f.rule().affectsExitStatus())
            .anyMatch(f -> f.severity().compareTo(failOn) <= 0);
    return found ? Exit.FINDINGS : Exit.FINE;
  }

  private static Map<String, Object> json(Facts facts, List<Finding> findings, int status) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("command", "doctor");
    all.put("group", facts.group());
    all.put("status", status);
    all.put("nodes", facts.nodes().stream().map(n -> n.address().toString()).toList());
    all.put("monitors", facts.monitors().stream().map(m -> m.address().toString()).toList());
    all.put("findings", StatusJson.findings(findings));
    all.put("unchecked", Unchecked.of(facts).stream().map(DoctorCommand::json).toList());
    return all;
  }

  private static Map<String, Object> json(Unchecked unchecked) {
    Map<String, Object> one = new LinkedHashMap<>();
    one.put("measure", unchecked.measure());
    one.put("where", unchecked.where());
    one.put("why", unchecked.why());
    return one;
  }
}
