package io.github.jedisfailover.model;

import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.metrics.ClientFigures;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.PoolFigures;
import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;

/**
 * Shares its clients with the calls of an {@link InterruptTrial}, and is never interrupted. It asks
 * the servers which connections are open and where its reads run.
 */
final class Bystander implements AutoCloseable {
  private static final int POOL_SIZE = 3;
  private static final int READS = 8;

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final TrialRun run;
  private final RedisNode master;
  private final List<RedisNode> nodes;
  private final List<ClientFigures> figures = new ArrayList<>();
  private final Client client;

  Bystander(TrialRun run) {
    this.run = run;
    master = run.deployment().group().master();
    nodes = run.deployment().group().nodes();
    client = open();
  }

  /** With a stronger consistency, the writes would also decide where a read runs. */
  private Client open() {
    FailoverMetrics metrics =
        new FailoverMetrics() {
          @Override
          public FailoverMetrics ofClient(ClientFigures own) {
            figures.add(own);
            return this;
          }
        };
    return Client.open(
        run.setup().withoutWriteRetries(POOL_SIZE, TIMEOUT),
        run.deployment().endpoints(),
        new CacheProbe(),
        builder ->
            builder
                .readFrom(ReadFrom.REPLICA_PREFERRED)
                .consistency(Consistency.EVENTUAL)
                .metrics(metrics));
  }

  Client client() {
    return client;
  }

  /** An overloaded machine can also make the client avoid a replica or replace connections. */
  void checkUnaffectedBy(String call, Runnable action) {
    run.require("the replicas do not serve the reads", () -> areUsual(read()));
    useMaster();
    Set<String> lost = connections();

    action.run();

    List<RedisNode> serving = read();
    if (!areUsual(serving)) {
      run.suspicions()
          .add(
              Violation.Kind.READS_MOVED,
              "%s served the reads, with the master %s, after %s".formatted(serving, master, call));
    }
    run.require("a connection stays in use after " + call, () -> connectionsInUse() == 0);
    Leftovers.check(client, run.violations());
    useMaster(); // The client discards a distrusted connection only at its next use.
    lost.removeAll(connections());
    if (lost.size() > 1) {
      run.suspicions().add(Violation.Kind.CONNECTIONS_DISCARDED, lost + " after " + call);
    }
  }

  private long connectionsInUse() {
    return figures.get(0).pools().stream().mapToLong(PoolFigures::used).sum();
  }

  private boolean areUsual(List<RedisNode> serving) {
    return !serving.contains(master) && serving.size() == nodes.size() - 1;
  }

  /** Returns the nodes that served some reads, which the client-side cache does not store. */
  private List<RedisNode> read() {
    nodes.forEach(node -> FaultInjector.operate(node, "CONFIG", "RESETSTAT"));
    for (int i = 0; i < READS; i++) {
      try (Session session = client.session()) {
        expect(-2, session.commands().ttl("absent"));
      }
    }
    return nodes.stream().filter(node -> node.calls("ttl") > 0).toList();
  }

  /** Uses each pooled connection, and the shared one if there is one. */
  private void useMaster() {
    withFullPool(() -> {});
    try (Session session = client.session()) {
      expect(0, session.commands().del("absent"));
    }
  }

  private void expect(long expected, long reply) {
    if (reply != expected) {
      run.violations().add(Violation.Kind.FOREIGN_REPLY, "another thread received " + reply);
    }
  }

  /** Runs an action while transactions hold all pooled connections to the master. */
  void withFullPool(Runnable action) {
    hold(POOL_SIZE, action);
  }

  private void hold(int connections, Runnable action) {
    if (connections == 0) {
      action.run();
      return;
    }
    try (Session session = client.session();
        AbstractTransaction transaction = session.transaction(Optional.of("watched"))) {
      hold(connections - 1, action);
      transaction.discard();
    }
  }

  /** With {@code retryWrites}, a pause holds a write behind its marker, {@code PEXPIREAT}. */
  boolean seesBlockedCall() {
    return connections(master).stream()
        .anyMatch(
            line -> line.matches(".* flags=\\w*b.* cmd=(incrby|rpush|eval|exec|pexpireat) .*"));
  }

  /** Whether the master has run the call's last write, which creates a key of its own. */
  boolean seesApplied(InterruptedCall call) {
    List<Command> writes = call.step().commands();
    return FaultInjector.operate(master, "EXISTS", writes.get(writes.size() - 1).key()).equals(1L);
  }

  /** Returns the clients' connections, each as its node and its ID. */
  private Set<String> connections() {
    Set<String> all = new HashSet<>();
    for (RedisNode node : nodes) {
      connections(node).forEach(line -> all.add(node + " " + line.split(" ")[0]));
    }
    return all;
  }

  private static List<String> connections(RedisNode node) {
    try (Jedis operator = Endpoints.connect(node.address())) {
      return operator
          .clientList()
          .lines()
          .filter(line -> line.contains(" name=" + Setup.CONNECTION_NAME + " "))
          .toList();
    }
  }

  /** A socket that the client has lost track of stays open after it is closed. */
  @Override
  public void close() {
    client.close();
    if (!Waiting.until(() -> connections().isEmpty())) {
      run.violations().add(Violation.Kind.CONNECTION_LEAKED, connections() + " after close()");
    }
  }
}
