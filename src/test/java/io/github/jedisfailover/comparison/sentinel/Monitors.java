package io.github.jedisfailover.comparison.sentinel;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.UnifiedJedis;

/**
 * Three monitors with a quorum of two. Both kinds are queried with the same {@code SENTINEL}
 * commands. Monitor {@code i} is considered to run on the host of node {@code i}.
 */
abstract class Monitors implements AutoCloseable {
  static final int COUNT = 3;
  static final int QUORUM = 2;

  private final List<Integer> ports;

  Monitors(Workspace workspace) {
    ports = Stream.generate(workspace::freePort).limit(COUNT).toList();
  }

  abstract void start(int index);

  /** Stops a monitor. Does nothing if it is not running. */
  abstract void stop(int index);

  abstract boolean isRunning(int index);

  /** Returns a new client that gets the master's address from these monitors. */
  abstract UnifiedJedis connect();

  abstract boolean supportsCopies();

  final List<Integer> ports() {
    return ports;
  }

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

  private Object query(int index, String subcommand) {
    return Commands.send(ports.get(index), "SENTINEL", subcommand, Setup.MASTER_NAME);
  }

  /** Returns whether this monitor gives its clients the node's address as that of the master. */
  final boolean reportsMaster(int index, Node node) {
    return query(index, "GET-MASTER-ADDR-BY-NAME") instanceof List<?> address
        && address.contains(String.valueOf(node.port()));
  }

  final boolean allReportMaster(Node node) {
    return running().allMatch(index -> reportsMaster(index, node));
  }

  final long countReportingMaster(Node node) {
    return running().filter(index -> reportsMaster(index, node)).count();
  }

  /** Returns whether all monitors know each other and these replicas, and can reach a quorum. */
  final boolean haveDiscovered(List<Node> replicas) {
    List<String> replicaPorts = replicas.stream().map(r -> String.valueOf(r.port())).toList();
    return running()
        .allMatch(
            index ->
                listedPorts(index, "REPLICAS").containsAll(replicaPorts)
                    && listedPorts(index, "SENTINELS").size() >= COUNT - 1
                    && Objects.toString(query(index, "CKQUORUM")).startsWith("OK"));
  }

  private List<String> listedPorts(int index, String subcommand) {
    return ((List<?>) query(index, subcommand))
        .stream()
            .map(entry -> (List<?>) entry)
            .map(fields -> fields.get(fields.indexOf("port") + 1).toString())
            .toList();
  }

  /** Sends {@code SENTINEL FAILOVER}, and returns whether it was accepted. */
  final boolean requestFailover() {
    return "OK".equals(query(0, "FAILOVER"));
  }

  @Override
  public final void close() {
    stopAll();
  }
}
