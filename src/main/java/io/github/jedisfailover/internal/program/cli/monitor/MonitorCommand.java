package io.github.jedisfailover.internal.program.cli.monitor;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.base.runtime.AtExit;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.settings.StandaloneMarker;
import io.github.jedisfailover.internal.program.cli.console.CliEnvironment;
import io.github.jedisfailover.internal.program.cli.console.ConsoleLog;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.deployment.ConnectionOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Runs an electing client until the process is stopped. */
@NullMarked
@Command(
    name = "monitor",
    description = {
      "Takes part in node election without an application, until it is stopped.",
      "It can also answer Sentinel clients, so that any program finds the master."
    },
    mixinStandardHelpOptions = true,
    footer = {
      "",
      "Every password setting has an environment variable, for example",
      "JEDIS_FAILOVER_MONITOR_PASSWORD and JEDIS_FAILOVER_LISTENER_REQUIRE_PASS.",
      "",
      "Examples:",
      "  jedis-failover monitor --nodes a,b,c",
      "  jedis-failover monitor --config monitor.yml --sentinel-port 10.0.1.1:26379 \\",
      "    --set sentinelPort.peers=10.0.1.1:26379,10.0.1.2:26379"
    })
public final class MonitorCommand implements Callable<Integer> {
  private static final long CHECK_MILLIS = 3_000;
  private static final long FLUSH_MILLIS = 1_000;

  private final CliEnvironment around;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "Settings as YAML (*.yml, *.yaml, *.json), or otherwise as properties.")
  private @Nullable Path config;

  @Option(
      names = "--set",
      arity = "1..*",
      paramLabel = "NAME=VALUE",
      description = "Any setting of the client. It takes precedence over the file.")
  private List<String> assignments = List.of();

  @Option(
      names = "--sentinel-port",
      paramLabel = "HOST:PORT",
      description = "Answer Sentinel clients at this address (sentinelPort.listen).")
  private @Nullable String sentinelPort;

  @Option(
      names = "--http",
      paramLabel = "HOST:PORT",
      description = "Serve /metrics for Prometheus, /livez and /readyz at this address.")
  private @Nullable String http;

  @Option(
      names = "--log-level",
      paramLabel = "LEVEL",
      defaultValue = "notice",
      description = "debug, notice (default), warning or nothing.")
  private ConsoleLog.Level logLevel = ConsoleLog.Level.NOTICE;

  private MonitorCommand(CliEnvironment around) {
    this.around = around;
  }

  /** Its help omits the shared options that select the mode, which is always node election. */
  public static CommandSpec create(CliEnvironment around) {
    CommandSpec command = CommandSpec.forAnnotatedObject(new MonitorCommand(around));
    for (String name : List.of("--sentinels", "--node-election")) {
      OptionSpec option = command.findOption(name);
      command.remove(option);
      command.addOption(option.toBuilder().hidden(true).build());
    }
    return command;
  }

  @Override
  public Integer call() {
    List<String> given = new ArrayList<>(assignments);
    if (sentinelPort != null) {
      given.add(MonitorSettings.SENTINEL_PORT + "=" + sentinelPort);
    }
    Map<String, String> settings =
        MonitorSettings.of(SettingSources.merge(connection, config, given, around.environment()));
    ConsoleLog.show(logLevel);
    // A process that cannot open its HTTP port must exit before it can become the leader.
    try (HttpEndpoint endpoint = http == null ? null : HttpEndpoint.bind(http);
        RedisFailoverClient client = start(settings, endpoint)) {
      AtExit exit = AtExit.run("monitor", () -> stop(client));
      try {
        HealthLog health = new HealthLog();
        do {
          health.report(client.health(), MonotonicClock.SYSTEM.millis());
        } while (DaemonThreads.pause(CHECK_MILLIS));
      } finally {
        exit.cancel();
      }
    } finally {
      Log.flush(FLUSH_MILLIS);
    }
    return Exit.FINE;
  }

  private static RedisFailoverClient start(
      Map<String, String> settings, @Nullable HttpEndpoint endpoint) {
    try {
      RedisFailoverClient.Builder builder =
          RedisFailoverClient.builder().settings(settings).listener(StandaloneMarker.INSTANCE);
      if (endpoint == null) {
        return builder.build();
      }
      MonitorMetrics metrics = new MonitorMetrics();
      RedisFailoverClient client = metrics.build(builder);
      endpoint.serve(metrics);
      return client;
    } catch (IllegalStateException e) { // The Sentinel port's address or ACL file is unusable.
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** The JVM would exit with 143 after SIGTERM, which supervisors report as a failure. */
  private static void stop(RedisFailoverClient client) {
    client.close();
    Log.flush(FLUSH_MILLIS);
    Runtime.getRuntime().halt(Exit.FINE);
  }
}
