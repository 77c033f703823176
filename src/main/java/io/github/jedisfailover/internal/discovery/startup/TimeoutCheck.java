package io.github.jedisfailover.internal.discovery.startup;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.InstanceFields;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.connection.SentinelQueries;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.discovery.BuiltInSource;
import io.github.jedisfailover.internal.discovery.RemoteMonitors;
import io.github.jedisfailover.internal.discovery.startup.TimeoutConflicts.Detection;
import io.github.jedisfailover.internal.monitor.embedded.MonitorConfigs;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Reads the timeouts of the monitors and the master once, and logs their {@link TimeoutConflicts}
 * with the client's settings. A value that cannot be read causes no warning.
 */
@NullMarked
public final class TimeoutCheck implements AutoCloseable {
  private static final Log log = Log.of("io.github.jedisfailover.RedisFailover");
  private static final int TIMEOUT_MILLIS = 5_000;
  private static final long POLL_MILLIS = 500;

  private final FailoverConfig config;
  private final boolean retriesWrites;
  private final Optional<MonitorConfig> ownMonitor;
  private final RemoteMonitors monitors;
  private final BriefTalks toMonitors;
  private final BriefTalks toMaster;

  public TimeoutCheck(FailoverConfig config, boolean retriesWrites, BuiltInSource source) {
    this.retriesWrites = retriesWrites;
    this.config = config;
    // The times of a client that may not lead never apply, and it may lack CONFIG.
    ownMonitor = source.monitorConfig().filter(MonitorConfig::mayLead);
    monitors = source.monitors();
    toMonitors = talks(monitors.login(), ProtocolText.OBSERVER_NAME);
    toMaster =
        talks(
            ownMonitor.map(m -> MonitorConfigs.login(config, m)).orElse(config.clientConfig()),
            config.clientName());
  }

  private static BriefTalks talks(JedisClientConfig login, String name) {
    return new BriefTalks(new LinkConfig(login, name, TIMEOUT_MILLIS, TIMEOUT_MILLIS));
  }

  /** Runs the check in the background as soon as a master is known. */
  public void start(DaemonThreads threads, Supplier<Optional<NodeAddress>> master) {
    boolean hasRemoteMonitors = !monitors.addresses().isEmpty();
    boolean checksScripts = retriesWrites && (ownMonitor.isPresent() || hasRemoteMonitors);
    if (checksScripts || hasRemoteMonitors && !monitors.embedded()) {
      threads.startSoon("timeout-check", () -> awaitMaster(master).ifPresent(this::run));
    }
  }

  private static Optional<NodeAddress> awaitMaster(Supplier<Optional<NodeAddress>> master) {
    Optional<NodeAddress> known = master.get();
    while (known.isEmpty() && DaemonThreads.pause(POLL_MILLIS)) {
      known = master.get();
    }
    return known;
  }

  private void run(NodeAddress master) {
    Optional<Detection> detection = ownMonitor.map(TimeoutCheck::detection).or(this::checkMonitors);
    if (retriesWrites && detection.isPresent()) {
      ask(toMaster, master, this::busyReplyThreshold)
          .flatMap(threshold -> TimeoutConflicts.ofRetriedScripts(detection.get(), threshold))
          .ifPresent(this::warn);
    }
    log.debug("[{}] compared the timeouts", config.clientName());
  }

  private static Detection detection(MonitorConfig monitor) {
    return Detection.ofMonitor(
        monitor.downAfter().toMillis(), monitor.hungAfter().orElse(Duration.ZERO).toMillis());
  }

  /** The library's own monitors replace a crashed master without waiting for that time. */
  private Optional<Detection> checkMonitors() {
    List<Report> reports = new ArrayList<>();
    for (NodeAddress monitor : monitors.addresses()) {
      ask(toMonitors, monitor, this::report).ifPresent(reports::add);
    }
    Optional<Detection> detection =
        Detection.ofQuorum(
            monitors.embedded()
                ? "the monitors' downAfter"
                : "the Sentinels' down-after-milliseconds",
            reports.stream().map(Report::downAfterMillis).toList(),
            reports.stream().mapToInt(Report::quorum).min().orElse(0));
    if (!monitors.embedded() && reports.stream().noneMatch(Report::isFromLibrary)) {
      detection
          .flatMap(slow -> TimeoutConflicts.ofSentinels(slow, config.callTimeout().toMillis()))
          .ifPresent(this::warn);
    }
    return detection;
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

  /** Redis 6.2 does not have this name, and does not retry writes either. */
  private Optional<Long> busyReplyThreshold(Connection master) {
    String command = ownMonitor.map(m -> m.renamedCommands().get("config")).orElse("CONFIG");
    List<String> pair =
        Connections.texts(
            Connections.reply(
                master, () -> SafeEncoder.encode(command), "GET", "busy-reply-threshold"));
    return pair.size() == 2 ? Optional.of(Long.parseLong(pair.get(1))) : Optional.empty();
  }

  private <T> Optional<T> ask(
      BriefTalks talks, NodeAddress server, Function<Connection, Optional<T>> query) {
    try {
      return talks.askAgainIfDropped(server, query);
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
    toMaster.close();
  }
}
