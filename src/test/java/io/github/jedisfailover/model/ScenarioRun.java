package io.github.jedisfailover.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Runs one scenario on a deployment of its own, so that its seed alone can replay it. */
final class ScenarioRun {
  private static final int STEPS_AFTER_FAULT = 60;
  private static final int TRIAL_ATTEMPTS = 5;

  private final Scenario scenario;
  private final List<String> findings = new ArrayList<>();
  private final Set<Violation.Kind> kinds = EnumSet.noneOf(Violation.Kind.class);
  private Object stage = "the start";
  private long cacheHits;
  private long absentRetries;
  private final List<Long> trialMillis = new ArrayList<>();

  private ScenarioRun(Scenario scenario) {
    this.scenario = scenario;
  }

  static ScenarioRun of(Scenario scenario) {
    ScenarioRun run = new ScenarioRun(scenario);
    run.run();
    return run;
  }

  private void run() {
    try (Deployment deployment = deploy()) {
      if (!scenario.phases().isEmpty()) {
        runPhases(deployment);
      }
      scenario.trials().forEach(trial -> runTrial(deployment, trial));
    } catch (RuntimeException e) {
      String origin = Stream.of(e.getStackTrace()).limit(8).toList().toString();
      add(new Violation(Violation.Kind.ABORTED, e + " at " + origin));
    }
  }

  private void runPhases(Deployment deployment) {
    try (Application application = start(deployment.endpoints())) {
      for (Phase phase : scenario.phases()) {
        stage = phase;
        run(deployment, application, phase).forEach(this::add);
      }
      absentRetries = application.absentRetries();
    }
    if (scenario.setup().cache().isPresent() && cacheHits == 0) {
      stage = "all phases";
      add(new Violation(Violation.Kind.CACHE_UNUSED, "the cache had no hit"));
    }
  }

  /** A violation that an overloaded machine can explain counts only if every attempt has one. */
  private void runTrial(Deployment deployment, Trial trial) {
    stage = trial;
    int known = findings.size();
    for (int attempt = 1; attempt <= TRIAL_ATTEMPTS; attempt++) {
      long start = System.nanoTime();
      TrialRun run = new TrialRun(scenario.setup(), deployment);
      try (run) {
        trial.run(run);
        run.clients().forEach(client -> Leftovers.check(client::dump, run.violations()));
      } finally {
        trialMillis.add(Duration.ofNanos(System.nanoTime() - start).toMillis());
        run.violations().drain().forEach(this::add);
      }
      List<Violation> suspicions = run.suspicions().drain();
      if (suspicions.isEmpty() || findings.size() > known || attempt == TRIAL_ATTEMPTS) {
        suspicions.forEach(this::add);
        return;
      }
      System.out.println("seed " + scenario.seed() + " repeats a trial after " + suspicions);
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
    deployment.group().master().command("FUNCTION", "LOAD", "REPLACE", Scripts.LIBRARY);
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

  private void add(Violation violation) {
    String heading = "  in " + stage;
    if (!findings.contains(heading)) {
      findings.add(heading);
    }
    findings.add("    " + violation);
    kinds.add(violation.kind());
  }

  long absentRetries() {
    return absentRetries;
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
        + (scenario.setup().retryWrites() ? " and " + absentRetries + " absent retries" : "")
        + (scenario.trials().isEmpty() ? "" : " and trials of " + trialMillis + " ms")
        + " on "
        + scenario.threads()
        + " threads with "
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
