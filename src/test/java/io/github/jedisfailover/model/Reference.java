package io.github.jedisfailover.model;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClient;

/** Replays a phase with plain Jedis on a single server, and compares the replies and the data. */
final class Reference {
  private final Violations violations;

  private Reference(Violations violations) {
    this.violations = violations;
  }

  /** The threads are replayed one after the other, so keys that they share are not compared. */
  static void compare(Setup setup, List<Worker> workers, Snapshot data, Violations violations) {
    Reference reference = new Reference(violations);
    try (RedisServers servers = RedisServers.open()) {
      RedisNode server = servers.start();
      server.command("SCRIPT", "LOAD", Scripts.ADD);
      server.command("FUNCTION", "LOAD", Scripts.LIBRARY);
      NodeAddress address = server.address();
      try (Deliveries subscriber = new Deliveries(List.of(address));
          Client plain = plainClient(setup, address);
          Session session = plain.session()) {
        subscriber.awaitDelivered(address); // The reply to PUBLISH is the number of subscribers.
        for (Worker worker : workers) {
          worker.history().forEach(result -> reference.replay(result, plain, session));
        }
      }
      reference.compareData(
          setup.retryWrites() ? data.withoutMarkerKeys() : data, Snapshot.of(address));
    }
  }

  static Client plainClient(Setup setup, NodeAddress address) {
    HostAndPort server = new HostAndPort(address.host(), address.port());
    JedisClientConfig config =
        DefaultJedisClientConfig.builder().protocol(setup.protocol()).timeoutMillis(30_000).build();
    if (setup.client() == Setup.ClientType.JEDIS_POOL || setup.client().isAsPool()) {
      return new Client(
          () -> new BorrowingSession(() -> new Jedis(server, config)),
          () -> "",
          () -> 0,
          () -> 0,
          () -> {});
    }
    return Client.of(RedisClient.builder().hostAndPort(server).clientConfig(config).build());
  }

  private void replay(StepChecker.Result actual, Client plain, Session session) {
    Step step = actual.step();
    if (step.commands().stream().allMatch(command -> command.family().isShared())) {
      return;
    }
    Step withoutDelay = new Step(step.number(), step.form(), step.commands(), 0, true);
    Execution expected = Execution.run(plain, session, withoutDelay);
    for (int i = 0; i < step.commands().size(); i++) {
      Observation observation = actual.observations().get(i);
      boolean isComparable =
          !observation.command().family().isShared()
              && (observation.command().verb().writes() || !observation.mayBeStale());
      if (isComparable && !observation.outcome().equals(expected.outcome(i))) {
        differs(
            observation.command().verb().name(),
            observation + ", but plain Jedis gives " + expected.outcome(i));
      }
    }
    if (!actual.messages().equals(expected.messages())) {
      differs(
          "messages",
          step + " received " + actual.messages() + ", but plain Jedis " + expected.messages());
    }
  }

  private void compareData(Snapshot actual, Snapshot expected) {
    Set<String> keys = new TreeSet<>(actual.entries().keySet());
    keys.addAll(expected.entries().keySet());
    keys.removeIf(Family::isSharedKey);
    for (String key : keys) {
      Snapshot.Entry found = actual.entries().get(key);
      Snapshot.Entry wanted = expected.entries().get(key);
      if (!Objects.equals(found, wanted)) {
        differs(
            "data",
            "%s ends as %.200s, but with plain Jedis as %.200s".formatted(key, found, wanted));
      }
    }
  }

  private void differs(String topic, String detail) {
    violations.add(Violation.Kind.DIFFERS_FROM_JEDIS, topic, detail);
  }
}
