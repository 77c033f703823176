package io.github.jedisfailover.model;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Repeats all rereads of a scenario after the load has ended, and compares what the cache serves
 * with the master's data. This finds an entry that has missed its invalidation, also if no thread
 * happened to read it again.
 */
final class CacheAudit {

  private final Set<Command> reads = ConcurrentHashMap.newKeySet();
  private final Setup setup;
  private final CacheProbe probe;

  CacheAudit(Setup setup, CacheProbe probe) {
    this.setup = setup;
    this.probe = probe;
  }

  /** Adds a reread. Thread-safe. */
  void include(Step reread) {
    reads.addAll(reread.commands());
  }

  void run(Client client, NodeAddress master, Violations violations) {
    if (setup.cache().isEmpty()) {
      return;
    }
    try (Client plain = Reference.plainClient(setup, master)) {
      List<Command> suspects =
          reads.stream().filter(read -> difference(read, client, plain).isPresent()).toList();
      if (!suspects.isEmpty()) {
        Waiting.hold((int) setup.cache().orElseThrow().maxStaleness().toMillis());
      }
      suspects.stream()
          .flatMap(read -> difference(read, client, plain).stream())
          .forEach(detail -> violations.add(Violation.Kind.STALE_READ, "cache audit", detail));
    }
  }

  private static Outcome outcome(Client client, Step step) {
    try (Session session = client.session()) {
      return Execution.run(client, session, step).outcome(0);
    }
  }

  private Optional<String> difference(Command read, Client client, Client plain) {
    Step step = new Step(0, Step.Form.SINGLE, List.of(read), 0, true);
    Outcome expected = outcome(plain, step);
    Outcome actual = outcome(client, step);
    return probe.hasServed(step) && !actual.equals(expected)
        ? Optional.of(
            "the cache still serves %s -> %s, but the master has %s"
                .formatted(read, actual, expected))
        : Optional.empty();
  }
}
