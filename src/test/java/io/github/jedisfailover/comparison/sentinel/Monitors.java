package io.github.jedisfailover.comparison.sentinel;

import java.util.List;
import java.util.stream.IntStream;
import redis.clients.jedis.UnifiedJedis;

/**
 * Three monitors of one kind. Monitor {@code i} is considered to run on the host of node {@code i}.
 */
abstract class Monitors implements AutoCloseable {
  static final int COUNT = 3;

  abstract void start(int index);

  /** Stops a monitor. Does nothing if it is not running. */
  abstract void stop(int index);

  abstract boolean isRunning(int index);

  /** Returns a new client that gets the master's address from these monitors. */
  abstract UnifiedJedis connect();

  abstract boolean supportsCopies();

  /** Returns whether this monitor gives its clients the node's address as that of the master. */
  abstract boolean reportsMaster(int index, Node node);

  /** Returns whether this monitor knows these replicas, and a majority for a failover. */
  abstract boolean hasDiscovered(int index, List<Node> replicas);

  /** Asks the first monitor to replace the master, and returns whether it has accepted. */
  abstract boolean requestFailover();

  final void startAll() {
    IntStream.range(0, COUNT).forEach(this::start);
  }

  final void stopAll() {
    IntStream.range(0, COUNT).forEach(this::stop);
  }

  final void restart(int index) {
    stop(index);
    start(index);
  }

  private IntStream running() {
    return IntStream.range(0, COUNT).filter(this::isRunning);
  }

  final boolean allReportMaster(Node node) {
    return running().allMatch(index -> reportsMaster(index, node));
  }

  final long countReportingMaster(Node node) {
    return running().filter(index -> reportsMaster(index, node)).count();
  }

  final boolean haveDiscovered(List<Node> replicas) {
    return running().allMatch(index -> hasDiscovered(index, replicas));
  }

  @Override
  public final void close() {
    stopAll();
  }
}
