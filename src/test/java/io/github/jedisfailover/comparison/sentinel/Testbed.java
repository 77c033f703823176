package io.github.jedisfailover.comparison.sentinel;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Runs scenarios, each on servers and monitors of its own.
 *
 * @param defaultProgram the server for scenarios that require no particular release
 * @param releases the executables of the releases that are available
 * @param logs the directory that receives a subdirectory of log files for each run
 */
record Testbed(Path defaultProgram, Map<Release, Path> releases, Path logs) {
  /** The kind of monitors. */
  enum Side {
    EMBEDDED("Voters"),
    ELECTION("Node election"),
    SENTINEL("Sentinel");

    private final String title;

    Side(String title) {
      this.title = title;
    }

    String title() {
      return title;
    }
  }

  List<Release> missingReleases(Scenario scenario) {
    return scenario.setup().releases().stream().filter(r -> !releases.containsKey(r)).toList();
  }

  /** Returns a name that is the same for two runs only if they are interchangeable. */
  static String runName(Scenario scenario, Side side, int fewestNodes) {
    String suffix = fewestNodes > 1 + scenario.setup().replicas() ? "-extended" : "";
    return scenario.id() + "-" + side.name().toLowerCase(Locale.ROOT) + suffix;
  }

  Outcome run(Scenario scenario, Side side, int fewestNodes) {
    Setup setup = scenario.setup();
    Path program = setup.releases().stream().findFirst().map(releases::get).orElse(defaultProgram);
    String name = runName(scenario, side, fewestNodes);
    Ledger ledger = new Ledger(setup.isCache());
    try (Workspace workspace = new Workspace(logs.resolve(name));
        Group group = new Group(setup, workspace, program)) {
      group.provision(ledger, fewestNodes);
      try (Monitors monitors =
              switch (side) {
                case EMBEDDED -> new EmbeddedMonitors(setup, workspace, group);
                case ELECTION -> new ElectedMonitors(setup, workspace, group);
                case SENTINEL -> new RedisSentinels(setup, workspace, group, program);
              };
          Application application = new Application(setup.workload(), ledger, monitors::connect)) {
        Inspection inspection = new Inspection(group, monitors, application, ledger);
        Outcome outcome = new Run(inspection, releases).execute(scenario);
        workspace.log(outcome + "; last client error: " + application.lastError());
        return outcome;
      }
    }
  }
}
