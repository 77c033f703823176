package io.github.jedisfailover.model;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Runs one scenario on a deployment of its own, so that its seed alone can replay it. */
final class ScenarioRun {
  private static final int STEPS_AFTER_FAULT = 60;

  private final Scenario scenario;
  private final List<String> findings = new ArrayList<>();
  private final Set<Violation.Kind> kinds = EnumSet.noneOf(Violation.Kind.class);
  private long cacheHits;

  private ScenarioRun(Scenario scenario) {
    this.scenario = scenario;
  }

  static ScenarioRun of(Scenario scenario) {
    ScenarioRun run = new ScenarioRun(scenario);
    run.run();
    return run;
  }

  private void run() {
    Object stage = "the start";
    try (Deployment deployment = deploy();
        Application application = start(deployment.endpoints())) {
      for (Phase phase : scenario.phases()) {
        stage = phase;
        run(deployment, application, phase).forEach(violation -> add(phase, violation));
      }
      if (scenario.setup().cache().isPresent() && cacheHits == 0) {
        add("all phases", new Violation(Violation.Kind.CACHE_UNUSED, "the cache had no hit"));
      }
    } catch (RuntimeException e) {
      String origin = Stream.of(e.getStackTrace()).limit(8).toList().toString();
      add(stage, new Violation(Violation.Kind.ABORTED, e + " at " + origin));
    }
  }

  private Deployment deploy() {
    return scenario.setup().discovery() == Setup.Discovery.NODE_ELECTION
        ? new ElectionDeployment(scenario)
        : new VoterDeployment(scenario.setup());
  }

  private Application start(Endpoints endpoints) {
    return scenario.setup().childJvm()
        ? new ChildApplication(scenario, endpoints)
        : new LocalApplication(scenario, endpoints);
  }

  private List<Violation> run(Deployment deployment, Application application, Phase phase) {
    deployment.group().master().command("FLUSHALL");
    deployment.heal();
    deployment.chooseLeader(phase.leader(), application);
    FaultInjector injector =
        new FaultInjector(deployment, application, phase, scenario.faultChoices(phase));
    if (phase.whileIdle()) {
      injector.inject();
      deployment.heal();
    }
    deployment.group().nodes().forEach(node -> node.command("SCRIPT", "LOAD", Scripts.ADD));
    long hitsBefore = application.cacheHits();
    application.begin(phase, deployment.group().master().address());
    application.awaitSteps(phase.leadSteps());
    if (!phase.whileIdle()) {
      injector.inject();
    }
    if (phase.dropsConnections()) {
      injector.dropConnections();
    }
    application.awaitSteps(STEPS_AFTER_FAULT);
    application.end();
    cacheHits += application.cacheHits() - hitsBefore;
    deployment.heal();
    return application.audit(deployment.group().master().address());
  }

  private void add(Object stage, Violation violation) {
    String heading = "  in " + stage;
    if (!findings.contains(heading)) {
      findings.add(heading);
    }
    findings.add("    " + violation);
    kinds.add(violation.kind());
  }

  boolean passed() {
    return kinds.isEmpty();
  }

  /** Returns one line with the seed, the kinds of violations, the faults and the configuration. */
  String summary() {
    return "seed "
        + scenario.seed()
        + (passed() ? " passed" : " FAILED " + kinds)
        + " through "
        + scenario.faults()
        + (scenario.setup().cache().isPresent() ? " and " + cacheHits + " cache hits" : "")
        + " with "
        + scenario.setup();
  }

  /** Returns the summary with the offending steps, and how to replay them. */
  String report() {
    return summary()
        + "\n"
        + String.join("\n", findings)
        + "\n  Replay it with -Dmodel.seed="
        + scenario.seed();
  }
}
