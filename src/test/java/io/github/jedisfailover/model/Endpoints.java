package io.github.jedisfailover.model;

import io.github.jedisfailover.EmbeddedMonitor;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/**
 * The addresses that a client needs.
 *
 * @param embeddedVoter a voting monitor in the same JVM, which a child JVM does not have
 */
record Endpoints(
    String masterName,
    List<NodeAddress> nodes,
    List<NodeAddress> monitors,
    Optional<EmbeddedMonitor> embeddedVoter) {

  /** Reads what {@link #toArguments} wrote. */
  static Endpoints fromArguments(List<String> arguments) {
    return new Endpoints(
        arguments.get(0), split(arguments.get(1)), split(arguments.get(2)), Optional.empty());
  }

  List<String> toArguments() {
    return List.of(masterName, join(nodes), join(monitors));
  }

  private static String join(List<NodeAddress> addresses) {
    return addresses.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
  }

  private static List<NodeAddress> split(String addresses) {
    return Stream.of(addresses.split(","))
        .filter(address -> !address.isEmpty())
        .map(NodeAddress::parse)
        .toList();
  }

  /** Opens a plain connection that bypasses the library. */
  static Jedis connect(NodeAddress node) {
    return new Jedis(node.host(), node.port(), 30_000);
  }
}
