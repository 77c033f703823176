package io.github.jedisfailover.internal.discovery.startup;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.InstanceFields;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.connection.SentinelQueries;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.discovery.BuiltInSource;
import io.github.jedisfailover.internal.discovery.RemoteMonitors;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Reads the timeouts of the Sentinels once, and logs their {@link TimeoutConflicts} with the
 * client's settings. A value that cannot be read causes no warning.
 */
@NullMarked
public final class TimeoutCheck implements AutoCloseable {
  private static final Log log = Log.of("io.github.jedisfailover.RedisFailover");
  private static final int TIMEOUT_MILLIS = 5_000;
  private static final long POLL_MILLIS = 500;

  private final ResolvedConfig config;
  private final RemoteMonitors monitors;
  private final BriefTalks toMonitors;

  public TimeoutCheck(ResolvedConfig config, BuiltInSource source) {
    this.config = config;
    monitors = source.monitors();
    toMonitors =
        new BriefTalks(
            new LinkConfig(
                monitors.login(), ProtocolText.OBSERVER_NAME, TIMEOUT_MILLIS, TIMEOUT_MILLIS));
  }

  /** Runs the check in the background as soon as a master is known. */
  public void start(DaemonThreads threads, Supplier<Optional<NodeAddress>> master) {
    if (!monitors.addresses().isEmpty() && !monitors.embedded()) {
      threads.startSoon("timeout-check", () -> awaitMaster(master).ifPresent(known -> run()));
    }
  }

  private static Optional<NodeAddress> awaitMaster(Supplier<Optional<NodeAddress>> master) {
    Optional<NodeAddress> known = master.get();
    while (known.isEmpty() && DaemonThreads.pause(POLL_MILLIS)) {
      known = master.get();
    }
    return known;
  }

  private void run() {
    List<Report> reports = new ArrayList<>();
    for (NodeAddress monitor : monitors.addresses()) {
      ask(monitor).ifPresent(reports::add);
    }
    // The library's own monitors replace a crashed master without waiting for that time.
    if (reports.stream().noneMatch(Report::isFromLibrary)) {
      TimeoutConflicts.ofSentinels(
              reports.stream().map(Report::downAfterMillis).toList(),
              reports.stream().mapToInt(Report::quorum).min().orElse(0),
              config.callTimeout().toMillis())
          .ifPresent(this::warn);
    }
    log.debug("[{}] compared the timeouts", config.clientName());
  }

  private record Report(long downAfterMillis, int quorum, boolean isFromLibrary) {}

  private Optional<Report> report(Connection monitor) {
    InstanceFields master =
        new InstanceFields(SentinelQueries.ask(monitor, config.masterName(), "MASTER"));
    List<InstanceFields> replicas =
        InstanceFields.all(SentinelQueries.ask(monitor, config.masterName(), "SLAVES"));
    return Optional.of(
        new Report(
            Long.parseLong(master.get("down-after-milliseconds", "")),
            Integer.parseInt(master.get("quorum", "")),
            replicas.stream().anyMatch(replica -> replica.asMap().containsKey("serves-reads"))));
  }

  private Optional<Report> ask(NodeAddress server) {
    try {
      return toMonitors.askAgainIfDropped(server, this::report);
    } catch (JedisException | NumberFormatException e) {
      log.debug(
          "[{}] cannot read the timeouts of {}: {}", config.clientName(), server, e.toString());
      return Optional.empty();
    }
  }

  private void warn(String conflict) {
    log.warn("[{}] {}", config.clientName(), conflict);
  }

  @Override
  public void close() {
    toMonitors.close();
  }
}
