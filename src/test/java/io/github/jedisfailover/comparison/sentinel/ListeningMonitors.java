package io.github.jedisfailover.comparison.sentinel;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Monitors with a quorum of two, which answer {@code SENTINEL} commands on their ports. */
abstract class ListeningMonitors extends Monitors {
  static final int QUORUM = 2;

  private final List<Integer> ports;

  ListeningMonitors(Workspace workspace) {
    ports = Stream.generate(workspace::freePort).limit(COUNT).toList();
  }

  final List<Integer> ports() {
    return ports;
  }

  private Object query(int index, String subcommand) {
    return Commands.send(ports.get(index), "SENTINEL", subcommand, Setup.MASTER_NAME);
  }

  @Override
  final boolean reportsMaster(int index, Node node) {
    return query(index, "GET-MASTER-ADDR-BY-NAME") instanceof List<?> address
        && address.contains(String.valueOf(node.port()));
  }

  @Override
  final boolean hasDiscovered(int index, List<Node> replicas) {
    List<String> replicaPorts = replicas.stream().map(r -> String.valueOf(r.port())).toList();
    return listedPorts(index, "REPLICAS").containsAll(replicaPorts)
        && listedPorts(index, "SENTINELS").size() >= COUNT - 1
        && Objects.toString(query(index, "CKQUORUM")).startsWith("OK");
  }

  private List<String> listedPorts(int index, String subcommand) {
    return ((List<?>) query(index, subcommand))
        .stream()
            .map(entry -> (List<?>) entry)
            .map(fields -> fields.get(fields.indexOf("port") + 1).toString())
            .toList();
  }

  @Override
  final boolean requestFailover() {
    return "OK".equals(query(0, "FAILOVER"));
  }
}
