package io.github.jedisfailover.internal.discovery.single;

import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.internal.discovery.SwitchoverSource;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * The topology source for node election with one address. It runs no monitor and writes nothing. It
 * reports no master while the server belongs to a group, because this client would miss that
 * group's failovers. Thread-safe.
 */
@NullMarked
public final class SingleServerSource implements SwitchoverSource {
  private static final Log log = Log.of(SingleServerSource.class);
  private static final long PERIOD_MILLIS = 1_000;

  /** Limits the rate of surveys while many calls fail. */
  private static final long MIN_GAP_MILLIS = 50;

  /** How long a connection to a new process waits for the survey before the attempt fails. */
  private static final long ADMISSION_MILLIS = 200;

  private final ClosableGate gate = new ClosableGate();
  private final DaemonThreads threads;
  private final ServerSurvey survey;
  private volatile NodeAddress node;
  private volatile ServerSurvey.Result latest = ServerSurvey.Result.unavailable("", false);

  // Guarded by the gate:
  private boolean hinted;
  private boolean sawOtherProcess;

  // Only the survey's thread uses these:
  private TopologySnapshot offered = TopologySnapshot.UNKNOWN;
  private List<NodeAddress> warned = List.of(); // A replica that reconnects is not logged again.
  private boolean startupWaits; // A master in a snapshot ends that wait, even if it is unreachable.

  /** Opens no connection. */
  public SingleServerSource(ResolvedConfig group) {
    node = group.nodes().get(0);
    threads = new DaemonThreads(group.clientName());
    survey = new ServerSurvey(group.clientConfig());
    startupWaits = !group.startTimeout().isZero();
  }

  @Override
  public void start(Consumer<TopologySnapshot> sink) {
    log.warn(
        "[{}] no failover is possible, because {} is the only address in 'nodes'. For automatic failover, list at least three nodes",
        threads.owner(),
        node);
    threads.startLasting("single-server", () -> watch(sink));
  }

  private void watch(Consumer<TopologySnapshot> sink) {
    try {
      do {
        try {
          update(sink);
        } catch (RuntimeException e) {
          log.error("[{}] internal error while checking {}", threads.owner(), node, e);
        }
      } while (gate.pause(MIN_GAP_MILLIS)
          && gate.await(() -> hinted || sawOtherProcess, PERIOD_MILLIS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void update(Consumer<TopologySnapshot> sink) {
    boolean thorough = gate.call(this::takeRequests);
    NodeAddress address = node;
    ServerSurvey.Result found = survey.run(address, thorough);
    if (isUsedWithReplicas(found) && !warned.containsAll(found.replicas())) {
      warned = found.replicas();
      log.warn(
          "[{}] {} has the replicas {}, but is the only address in 'nodes'. This client would miss a failover to them",
          threads.owner(),
          address,
          warned);
    }
    gate.change(() -> latest = found);
    startupWaits &= found.runId() == null;
    boolean refused = !found.objection().isEmpty();
    if (refused || found.moved()) {
      offer(List.of(), sink); // This closes the open connections.
    }
    if (!refused && !startupWaits) {
      offer(
          List.of(new NodeView(address, NodeRole.MASTER, found.trouble().isEmpty(), true, false)),
          sink);
    }
  }

  private static boolean isUsedWithReplicas(ServerSurvey.Result found) {
    return found.objection().isEmpty() && !found.replicas().isEmpty();
  }

  private boolean takeRequests() {
    boolean thorough = sawOtherProcess;
    hinted = false;
    sawOtherProcess = false;
    return thorough;
  }

  private void offer(List<NodeView> nodes, Consumer<TopologySnapshot> sink) {
    if (!nodes.equals(offered.nodes())) {
      offered =
          new TopologySnapshot(
              new TopologySnapshot.Version(0, offered.version().sequence() + 1), nodes);
      sink.accept(offered);
    }
  }

  @Override
  public void admit(Connection connection) {
    StandaloneCheck.Result found;
    try {
      found = latest.check().run(connection, survey.isStarting());
    } catch (JedisDataException e) {
      return; // The application may need this connection for SCRIPT KILL or AUTH.
    }
    boolean surveyed = found.objection().isEmpty() && awaitSurveyOf(found.runId());
    String objection = found.objection().isEmpty() ? latest.objection() : found.objection();
    if (!objection.isEmpty()) {
      hint(node);
      throw new JedisConnectionException(node + " " + refused(objection));
    } else if (!surveyed) {
      throw new JedisConnectionException(
          node + " leads to a new server process, which the client has not checked yet");
    }
  }

  private boolean awaitSurveyOf(String runId) {
    if (!runId.equals(latest.runId())) {
      gate.change(() -> sawOtherProcess = true);
      try {
        gate.await(() -> runId.equals(latest.runId()), ADMISSION_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    return runId.equals(latest.runId());
  }

  private static String refused(String objection) {
    return "cannot be the only address in 'nodes', because " + objection;
  }

  @Override
  public String refusal() {
    String objection = latest.objection();
    return objection.isEmpty() ? "" : node + " " + refused(objection);
  }

  @Override
  public String trouble(NodeAddress master) {
    ServerSurvey.Result now = latest;
    return now.objection().isEmpty() ? now.trouble() : refused(now.objection());
  }

  @Override
  public Opinions opinions() {
    ServerSurvey.Result now = latest;
    return Opinions.ofSingleServer(
        isUsedWithReplicas(now)
            ? node
                + " has the replicas "
                + now.replicas()
                + ", but is the only address in 'nodes', so this client would miss a failover. A backup or a migration needs no action. Otherwise list all nodes in 'nodes', or use 'staticNodes' instead of 'election' for a managed service"
            : refusal());
  }

  @Override
  public void hint(NodeAddress failed) {
    gate.change(() -> hinted = true);
  }

  @Override
  public void checkNodes(List<NodeAddress> nodes) {
    if (nodes.size() != 1) {
      throw new IllegalArgumentException(
          "nodes must remain one address, because this client started with a single server, was "
              + nodes
              + ". Restart the client with the new addresses");
    }
  }

  @Override
  public void nodes(List<NodeAddress> nodes) {
    node = nodes.get(0);
    hint(node);
  }

  @Override
  public Optional<String> switchover(Optional<NodeAddress> to, Duration limit) {
    return Optional.of(
        "NOGOODSLAVE No switchover is possible, because "
            + node
            + " is the only address in 'nodes'");
  }

  @Override
  public List<String> threadProblems() {
    return threads.problems();
  }

  @Override
  public void close() {
    gate.close();
    survey.close();
    threads.close();
  }
}
