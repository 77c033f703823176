package io.github.jedisfailover.testing;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologyView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The monitors of a {@link ReplicatedRedis}, in either election mode. */
@NullMarked
sealed interface GroupMonitors permits VotingMonitors, ElectedMonitors {
  /** Empty with node election. */
  List<LocalVoter> voters();

  /** The URI parameters that select the failover mode. */
  String uriParameters();

  /** The topology of each running monitor. */
  Stream<TopologyView> views();

  /** Whether the monitors agree on this master and could replace it now. */
  boolean areReady(RedisNode master);

  /** The master, if all monitors agree on it and none suspects or replaces it. */
  Optional<RedisNode> undisputedMaster();

  /** Starts the stopped monitors. */
  void startStopped();

  /** Starts these dead nodes as replicas. At least one other node is running. */
  void restart(List<RedisNode> dead);

  /** Runs a switchover. It is not refused because the previous one has not finished. */
  void switchover(Optional<NodeAddress> target);

  /** The state of each monitor, for error messages. */
  String describe();

  void close();
}
