package io.github.jedisfailover.model;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Counts how often each node delivers each published message, with a plain subscriber per node.
 * Messages are replicated, so each node delivers a message once if it was published once. A
 * restarted node may replay messages from its master's backlog, so each process is counted apart.
 */
final class Deliveries implements AutoCloseable {
  static final String CHANNEL = "news";

  private final List<NodeAddress> nodes;
  private final Map<String, Map<String, Integer>> countsByRunId = new ConcurrentHashMap<>();
  private final Map<NodeAddress, String> latestMessages = new ConcurrentHashMap<>();
  private final Map<NodeAddress, Jedis> connections = new ConcurrentHashMap<>();
  private final Queue<Observation> published = new ConcurrentLinkedQueue<>();
  private volatile boolean closed;
  private int markers;

  Deliveries(List<NodeAddress> nodes) {
    this.nodes = nodes;
    nodes.forEach(node -> Waiting.startDaemon("subscriber", () -> listen(node)));
  }

  private void listen(NodeAddress node) {
    while (!closed) {
      try (Jedis jedis = Endpoints.connect(node)) {
        connections.put(node, jedis);
        String runId =
            jedis
                .info("server")
                .lines()
                .filter(line -> line.startsWith("run_id:"))
                .findAny()
                .orElseThrow();
        Map<String, Integer> received =
            countsByRunId.computeIfAbsent(runId, id -> new ConcurrentHashMap<>());
        jedis.subscribe(
            new JedisPubSub() {
              @Override
              public void onSubscribe(String channel, int count) {
                if (closed) {
                  unsubscribe();
                }
              }

              @Override
              public void onMessage(String channel, String message) {
                received.merge(message, 1, Integer::sum);
                latestMessages.put(node, message);
              }
            },
            CHANNEL);
      } catch (JedisException e) {
        Waiting.hold(2); // The node is down, or a role change has closed the connection.
      }
    }
  }

  void observe(Observation publication) {
    published.add(publication);
  }

  /** Waits until each subscriber is connected and has received all that was published so far. */
  void awaitDelivered(NodeAddress master) {
    String marker = "marker" + markers++;
    try (Jedis jedis = Endpoints.connect(master)) {
      boolean arrived =
          Waiting.until(
              () -> {
                jedis.publish(CHANNEL, marker);
                return nodes.stream().map(latestMessages::get).allMatch(marker::equals);
              });
      if (!arrived) {
        throw new IllegalStateException("a message at " + master + " did not reach all nodes");
      }
    }
  }

  void audit(Guarantees guarantees, Violations violations) {
    for (Observation publication : published) {
      String message = publication.command().token();
      List<Integer> perNode =
          countsByRunId.values().stream().map(c -> c.getOrDefault(message, 0)).toList();
      String detail = "the servers delivered a message " + perNode + " times: ";
      if (Collections.max(perNode) > 1) {
        violations.add(Violation.Kind.APPLIED_TWICE, detail + publication);
      } else if (Collections.max(perNode) > 0 && publication.wasRefused()) {
        violations.add(Violation.Kind.APPLIED_DESPITE_REFUSAL, detail + publication);
      } else if (Collections.min(perNode) == 0 && publication.hasReply() && guarantees.isCalm()) {
        // With faults a subscriber misses what is published while it reconnects.
        violations.add(Violation.Kind.ACKNOWLEDGED_WRITE_LOST, detail + publication);
      }
    }
    published.clear();
    countsByRunId.values().forEach(Map::clear);
  }

  @Override
  public void close() {
    closed = true;
    for (Jedis jedis : connections.values()) {
      try {
        jedis.disconnect();
      } catch (JedisException e) {
        // The connection is already broken, which ends its subscriber too.
      }
    }
  }
}
