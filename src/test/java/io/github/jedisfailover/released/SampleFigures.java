package io.github.jedisfailover.released;

import io.github.jedisfailover.metrics.ClientFigures;
import io.github.jedisfailover.metrics.PoolFigures;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Fixed metrics of a client with a master and a replica. No server is needed. */
final class SampleFigures implements ClientFigures {
  /** Marks the names that differ between deployments. */
  static final String ANY = "any";

  static final NodeAddress MASTER = new NodeAddress(ANY + "-master", 1);
  static final NodeAddress REPLICA = new NodeAddress(ANY + "-replica", 1);
  static final String POOL = ANY + "-pool";

  @Override
  public String client() {
    return ANY;
  }

  @Override
  public String masterName() {
    return ANY;
  }

  @Override
  public TopologySnapshot topology() {
    return new TopologySnapshot(
        new TopologySnapshot.Version(1, 1),
        List.of(NodeView.master(MASTER), NodeView.replica(REPLICA)));
  }

  @Override
  public List<PoolFigures> pools() {
    return List.of(new PoolFigures(POOL, MASTER, NodeRole.MASTER, 0, 0, 1, 1, 0, 0));
  }

  @Override
  public int parkedCalls() {
    return 0;
  }

  @Override
  public Duration longestParked() {
    return Duration.ZERO;
  }

  @Override
  public OptionalLong lagBytes(NodeAddress replica) {
    return OptionalLong.of(0);
  }

  @Override
  public Optional<Duration> lag(NodeAddress replica) {
    return Optional.of(Duration.ZERO);
  }

  @Override
  public void measureLag(Duration every) {
    // There is no server to query.
  }

  @Override
  public int disagreements() {
    return 0;
  }

  @Override
  public OptionalLong votersUp() {
    return OptionalLong.of(3);
  }
}
