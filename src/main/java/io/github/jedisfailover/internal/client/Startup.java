package io.github.jedisfailover.internal.client;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.base.startup.RunningTime;
import io.github.jedisfailover.internal.base.startup.StartingThreads;
import io.github.jedisfailover.internal.base.text.GroupName;
import io.github.jedisfailover.internal.base.text.SentinelAsNode;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.execution.failure.LoginFailures;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.internal.discovery.BuiltInSource;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.internal.discovery.election.ElectionSource;
import io.github.jedisfailover.internal.discovery.embedded.EmbeddedSource;
import io.github.jedisfailover.internal.discovery.startup.OffsetAccessCheck;
import io.github.jedisfailover.internal.discovery.startup.StartupChecks;
import io.github.jedisfailover.internal.discovery.startup.StartupDiagnosis;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.TopologySource;
import io.github.jedisfailover.topology.TopologyView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/** Waits until a new client has a usable master, or throws an exception that names the cause. */
@NullMarked
final class Startup {
  private static final Log log = Log.of("io.github.jedisfailover.RedisFailover");

  /** A master is usually found sooner, so a healthy start does not run the diagnosis. */
  private static final long USUAL_MILLIS = 500;

  private static final long POLL_MILLIS = 100;
  private static final int LOGIN_MILLIS = 1_000;
  private static final long LOGIN_RETRY_MILLIS = 250;

  /** A JVM that lacks CPU waits for at most this multiple of {@code startTimeout}. */
  private static final int MAX_TIMEOUTS = 6;

  /** By then, the topology shows each healthy replica. */
  private static final long SETTLED_MILLIS = 2_000;

  /** Shorter delays also occur in a JVM that has enough CPU. */
  private static final long STARVED_MILLIS = 1_000;

  private static final String LONE_MASTER =
      " The only master that answers may have replaced a node, while the other nodes have the data.";

  private final ResolvedConfig config;
  private final JedisClientConfig connections;
  private final TopologySource source;
  private final TopologyView hub;
  private final DaemonThreads threads;
  private final RunningTime time;
  private final StartingThreads starting;

  /** Must precede the start of the source. */
  Startup(
      ResolvedConfig config,
      JedisClientConfig connections,
      TopologySource source,
      TopologyView hub,
      DaemonThreads threads,
      MonotonicClock clock) {
    this.config = config;
    this.connections = connections;
    this.source = source;
    this.hub = hub;
    this.threads = threads;
    this.starting = new StartingThreads(config.clientName());
    this.time = new RunningTime(clock);
  }

  /**
   * Returns at once if {@code startTimeout} is zero. Time in which the client needs CPU does not
   * count, because it says nothing about the servers.
   *
   * @param onLogin runs if the master has accepted the login
   * @return the rest of {@code startTimeout}
   */
  Duration await(CallWatch calls, Runnable onLogin) {
    boolean fixedPassword = LoginFailures.hasFixedPassword(connections);
    long deadline = config.startTimeout().toMillis();
    if (!config.startTimeout().isZero()) {
      NodeAddress master = master(deadline);
      if (fixedPassword || connections.getDatabase() != 0) {
        while (!logIn(master, deadline, onLogin)) {
          time.countInFull();
          master = master(deadline);
        }
      }
      if (needsOffsets()) {
        requireOffsetAccess(deadline);
      }
      if (fixedPassword && !missingNodes().isEmpty()) {
        threads.startSoon("startup", this::warnOfSentinel);
      }
    } else if (fixedPassword) {
      StartupChecks servers = checks();
      calls.checkLoginWith(() -> servers.diagnosis().rejectedLogin());
      threads.startSoon("startup", () -> checkUntilMasterIsKnown(servers, calls));
    }
    time.countInFull();
    return Duration.ofMillis(deadline - time.millis());
  }

  /**
   * The connections that have found the master select no database, and may have another user.
   *
   * @return false after a pause if the password was rejected, because a job may still create the
   *     user
   */
  private boolean logIn(NodeAddress master, long deadline, Runnable onLogin) {
    try (BriefTalks talks =
        new BriefTalks(
            DefaultJedisClientConfig.builder()
                .from(connections)
                .timeoutMillis(LOGIN_MILLIS)
                .build())) {
      talks.ask(master, Connection::isConnected);
      onLogin.run();
    } catch (JedisException e) {
      time.countInFull();
      long pause = Math.min(LOGIN_RETRY_MILLIS, deadline - time.millis());
      if (LoginFailures.isRejectedPassword(e, connections)
          && pause > 0
          && DaemonThreads.pause(pause)) {
        return false;
      }
      if (LoginFailures.isLasting(e, connections)) {
        throw failed(LoginFailures.explain(e, master, connections), e);
      }
    }
    return true;
  }

  /** Whether writes wait for replicas, and a promotion by our monitors relies on that. */
  private boolean needsOffsets() {
    if (source instanceof ElectionSource) {
      return config.durability() != Durability.ASYNC;
    }
    return config.durability() == Durability.REPLICATED
        && (source instanceof EmbeddedSource
            || source instanceof BuiltInSource builtIn && builtIn.monitors().embedded());
  }

  /**
   * A rejected login is retried, because a job may be creating the user on one node after another.
   */
  private void requireOffsetAccess(long deadline) {
    Optional<OffsetAccessCheck.Denial> denial;
    long pause;
    do {
      denial =
          new OffsetAccessCheck(connections, LoginFailures::isRejection)
              .run(hub.current(), config.nodes(), threads);
      time.countInFull();
      pause = Math.min(LOGIN_RETRY_MILLIS, deadline - time.millis());
    } while (denial.filter(OffsetAccessCheck.Denial::ofLogin).isPresent()
        && pause > 0
        && DaemonThreads.pause(pause));
    if (denial.isPresent()) {
      throw failed(denial.get().message(), denial.get().error());
    }
  }

  /**
   * Returns nothing if enough nodes respond, because the topology may have other names for them.
   */
  private List<NodeAddress> missingNodes() {
    List<NodeAddress> reachable =
        hub.current().nodes().stream().filter(NodeView::reachable).map(NodeView::address).toList();
    return reachable.size() >= config.nodes().size()
        ? List.of()
        : config.nodes().stream().filter(node -> !reachable.contains(node)).toList();
  }

  /** A source recognizes a Sentinel only if that accepts the password of the nodes. */
  private void warnOfSentinel() {
    if (DaemonThreads.pause(SETTLED_MILLIS)) {
      try (StartupChecks servers = checks()) {
        servers
            .sentinelAmong(missingNodes())
            .ifPresent(
                node -> log.warn("[{}] {}", config.clientName(), SentinelAsNode.describe(node)));
      }
    }
  }

  /** With a wrong password, the source finds no master that could reject the calls. */
  private void checkUntilMasterIsKnown(StartupChecks servers, CallWatch calls) {
    try (servers) {
      boolean running = DaemonThreads.pause(POLL_MILLIS);
      if (running && hub.current().master().isEmpty()) {
        threads.soon(() -> servers.start(threads));
      }
      while (running && hub.current().master().isEmpty()) {
        running = DaemonThreads.pause(POLL_MILLIS);
      }
    } finally {
      calls.checkLoginWith(null);
    }
  }

  private StartupChecks checks() {
    return new StartupChecks(config.group(), source, LoginFailures::isLastingAtStartup);
  }

  private NodeAddress master(long deadline) {
    boolean diagnosing = false;
    try (StartupChecks servers = checks()) {
      TopologySnapshot now = hub.current();
      while (now.master().isEmpty()) {
        boolean expired =
            time.millis() >= deadline
                || time.elapsedMillis() >= MAX_TIMEOUTS * config.startTimeout().toMillis();
        String refusal = source instanceof BuiltInSource builtIn ? builtIn.refusal() : "";
        if (!refusal.isEmpty() && (expired || !refusal.contains(ServerError.WRONGPASS.name()))) {
          throw refused(refusal, servers.explain(refusal));
        }
        if (expired || diagnosing && servers.diagnosis().isPermanent()) {
          StartupDiagnosis diagnosis = servers.diagnosis();
          throw failed(explain(diagnosis, deadline), diagnosis.cause());
        }
        if (!diagnosing && time.millis() >= Math.min(USUAL_MILLIS, deadline / 2)) {
          diagnosing = true;
          threads.soon(() -> servers.start(threads)); // If no thread is left, the wait continues.
        }
        awaitMaster(Math.min(POLL_MILLIS, deadline - time.millis()));
        now = hub.current();
      }
      return now.master().orElseThrow().address();
    }
  }

  private void awaitMaster(long millis) {
    long end = time.elapsedMillis() + millis;
    TopologySnapshot known = hub.current();
    while (time.elapsedMillis() < end && known.master().isEmpty()) {
      hub.awaitNewerThan(known.version(), Duration.ofMillis(RunningTime.STEP_MILLIS));
      if (starting.needCpu()) {
        time.skip();
      } else {
        time.step();
      }
      known = hub.current();
    }
  }

  private String explain(StartupDiagnosis diagnosis, long deadline) {
    String servers =
        diagnosis.message(config.startTimeout().toMillis())
            + (diagnosis.hasUsableNode() ? obstacles(diagnosis) : "");
    Optional<String> blocked = starting.blockedByBuilder();
    if (blocked.isPresent() && !diagnosis.isPermanent()) {
      return blocked.get() + " The start timed out: " + servers;
    }
    if (diagnosis.isPermanent() || time.lostMillis() < Math.max(STARVED_MILLIS, time.millis())) {
      return servers;
    }
    String starvation =
        "The client waited for CPU during "
            + time.lostMillis()
            + " of "
            + time.elapsedMillis()
            + " ms (CPU starvation or GC pauses). Give the JVM more CPU, or raise 'startTimeout'.";
    // A missing reply is no evidence against a server if the JVM had no time to read it.
    boolean hasEvidence = diagnosis.cause() != null || time.millis() >= deadline;
    return (hasEvidence ? servers : "the start timed out.") + " " + starvation;
  }

  /** With node election, healthy nodes may lack the state that a leader needs. */
  private String obstacles(StartupDiagnosis diagnosis) {
    Opinions opinions = Opinions.of(source);
    return opinions.electedByNodes()
        ? (diagnosis.hasLoneMaster() ? LONE_MASTER : "")
            + opinions.outlook().obstacles().stream()
                .map(o -> " " + o + ".")
                .collect(Collectors.joining())
        : "";
  }

  /** Node election has already logged its refusal, so only another explanation is logged. */
  private MasterUnavailableException refused(String refusal, String explanation) {
    String reason = explanation + ".";
    return explanation.equals(refusal) && Opinions.of(source).electedByNodes()
        ? new MasterUnavailableException(
            GroupName.HEADING.formatted(config.masterName()) + reason, null)
        : failed(reason, null);
  }

  private MasterUnavailableException failed(String reason, @Nullable JedisException cause) {
    String text = GroupName.HEADING.formatted(config.masterName()) + reason;
    log.warn("[{}] {}", config.clientName(), GroupName.omit(config.clientName(), text));
    return new MasterUnavailableException(text, cause);
  }
}
