package io.github.jedisfailover.bench;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;

/** Measures turns together with the CPU time of the servers. */
final class ServerMeter implements AutoCloseable {

  private final List<Jedis> servers;

  /** CPU times are microseconds per request, and that of the replicas is their mean. */
  record Turn(
      double perSecond,
      double medianMillis,
      double clientMicros,
      double masterMicros,
      double replicaMicros) {}

  /**
   * @param nodes the first is the master
   */
  ServerMeter(List<NodeAddress> nodes) {
    servers =
        nodes.stream()
            .map(DelayedNetwork::undelayed)
            .map(node -> new Jedis(node.host(), node.port(), 0))
            .toList();
    // An overloaded replica must fall behind instead of being disconnected.
    master().configSet("client-output-buffer-limit", "replica 0 0 0");
  }

  Jedis master() {
    return servers.get(0);
  }

  /**
   * A client was idle during the other turns, so a quarter of the time precedes the measurement.
   */
  Turn turn(Pacer pacer, Runnable request, int millis) throws InterruptedException {
    IntSupplier counted =
        () -> {
          request.run();
          return 0;
        };
    awaitReplicas();
    pacer.run(counted, millis / 4);
    double[] before = micros();
    long clientBefore = Crowd.cpuNanos();
    Pacer.Requests requests = pacer.run(counted, millis);
    double count = requests.count();
    double client = (Crowd.cpuNanos() - clientBefore) / 1e3;
    double[] after = micros();
    return new Turn(
        count * 1e3 / requests.millis(),
        requests.percentileMillis(50),
        client / count,
        (after[0] - before[0]) / count,
        IntStream.range(1, after.length).mapToDouble(i -> after[i] - before[i]).average().orElse(0)
            / count);
  }

  /** Otherwise a turn would pay for the replication of the previous one. */
  private void awaitReplicas() {
    master().incr("turns");
    master().waitReplicas(servers.size() - 1, 0);
  }

  private double[] micros() {
    return servers.stream()
        .map(server -> NodeInfo.parse(server.info("cpu")))
        .mapToDouble(
            cpu ->
                Double.parseDouble(cpu.field("used_cpu_sys"))
                    + Double.parseDouble(cpu.field("used_cpu_user")))
        .map(seconds -> seconds * 1e6)
        .toArray();
  }

  @Override
  public void close() {
    servers.forEach(Jedis::close);
  }
}
