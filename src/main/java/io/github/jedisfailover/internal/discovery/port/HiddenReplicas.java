package io.github.jedisfailover.internal.discovery.port;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Finds the replicas with {@code replica-announced no}, which a topology does not show. As with
 * Sentinel, a replica counts as announced until it has answered. Thread-safe.
 */
@NullMarked
final class HiddenReplicas implements AutoCloseable {
  private static final Log log = Log.of(HiddenReplicas.class);
  private static final int TIMEOUT_MILLIS = 1_000;

  /** Sentinel's period for {@code INFO}. */
  private static final long PERIOD_MILLIS = 10_000;

  private final Supplier<JedisClientConfig> login;
  private final String infoCommand;
  private final Set<NodeAddress> hidden = ConcurrentHashMap.newKeySet();
  private final ClosableGate gate = new ClosableGate();

  // Guarded by the gate:
  private List<NodeView> replicas = List.of();
  private Runnable abort = () -> {};

  HiddenReplicas(Supplier<JedisClientConfig> login, String infoCommand) {
    this.login = login;
    this.infoCommand = infoCommand;
  }

  /** Never blocks. */
  void follow(TopologySnapshot snapshot) {
    gate.change(() -> replicas = snapshot.replicas());
  }

  Set<NodeAddress> addresses() {
    return Set.copyOf(hidden);
  }

  /** Checks the replicas periodically and at each change, until this is closed. */
  void run() {
    try {
      while (!gate.isClosed()) {
        List<NodeView> checked = gate.call(() -> replicas);
        hidden.retainAll(checked.stream().map(NodeView::address).toList());
        checked.stream().filter(NodeView::reachable).map(NodeView::address).forEach(this::check);
        gate.await(() -> !replicas.equals(checked), PERIOD_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void check(NodeAddress replica) {
    try (BriefTalks talks =
        new BriefTalks(
            new LinkConfig(login.get(), "sentinel-port", TIMEOUT_MILLIS, TIMEOUT_MILLIS))) {
      gate.change(() -> abort = talks::close);
      if (gate.isClosed()) {
        return;
      }
      String info =
          talks.askAgainIfDropped(
              replica,
              open -> Connections.ask(open, () -> SafeEncoder.encode(infoCommand), "replication"));
      if (NodeInfo.parse(info).announced()) {
        hidden.remove(replica);
      } else {
        hidden.add(replica);
      }
    } catch (JedisException e) {
      log.debug(
          "The Sentinel port cannot check the replica {}: {}", replica, Connections.reason(e));
    }
  }

  @Override
  public void close() {
    gate.close();
    gate.call(() -> abort).run();
  }
}
