package io.github.jedisfailover.model;

import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.util.List;

/**
 * Runs a {@link LocalApplication} in a child JVM, which can be stopped while the monitors run on.
 */
final class ChildApplication implements Application {
  private static final String VIOLATION = "#violation ";
  private static final String COUNT = "#count ";

  private final ChildProcess child;

  ChildApplication(Scenario scenario, Endpoints endpoints) {
    child = new ChildProcess(ChildApplication.class, scenario, endpoints);
  }

  @Override
  public void awaitLead() {
    child.request("lead");
  }

  @Override
  public void begin(Phase phase, NodeAddress master) {
    child.request("begin " + phase.number() + " " + master);
  }

  @Override
  public void awaitSteps(int count) {
    child.request("steps " + count);
  }

  @Override
  public void end() {
    child.request("end");
  }

  @Override
  public List<Violation> audit(NodeAddress master) {
    return child.request("audit " + master).stream()
        .filter(line -> line.startsWith(VIOLATION))
        .map(line -> Violation.fromLine(line.substring(VIOLATION.length())))
        .toList();
  }

  @Override
  public long cacheHits() {
    return count("hits");
  }

  @Override
  public long absentRetries() {
    return count("retries");
  }

  private long count(String request) {
    return child.request(request).stream()
        .filter(line -> line.startsWith(COUNT))
        .mapToLong(line -> Long.parseLong(line.substring(COUNT.length())))
        .sum();
  }

  @Override
  public void whilePaused(Runnable action) {
    child.whilePaused(action);
  }

  @Override
  public void close() {
    child.close();
  }

  /**
   * Serves the requests of the parent.
   *
   * @param arguments the seed, followed by the endpoints
   */
  public static void main(String... arguments) throws IOException {
    Scenario scenario = ChildProcess.scenarioIn(arguments);
    try (Application application =
        new LocalApplication(scenario, ChildProcess.endpointsIn(arguments))) {
      ChildProcess.serve(words -> serve(scenario, application, words));
    }
  }

  private static void serve(Scenario scenario, Application application, String... words) {
    switch (words[0]) {
      case "lead" -> application.awaitLead();
      case "begin" ->
          application.begin(
              scenario.phases().get(Integer.parseInt(words[1])), NodeAddress.parse(words[2]));
      case "steps" -> application.awaitSteps(Integer.parseInt(words[1]));
      case "end" -> application.end();
      case "hits" -> System.out.println(COUNT + application.cacheHits());
      case "retries" -> System.out.println(COUNT + application.absentRetries());
      case "audit" ->
          application
              .audit(NodeAddress.parse(words[1]))
              .forEach(v -> System.out.println(VIOLATION + v.toLine()));
      default -> throw new IllegalArgumentException("unknown request " + words[0]);
    }
  }
}
