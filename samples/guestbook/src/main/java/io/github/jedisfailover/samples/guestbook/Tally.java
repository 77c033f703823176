package io.github.jedisfailover.samples.guestbook;

import io.github.jedisfailover.metrics.CallObserver;
import io.github.jedisfailover.metrics.ClientFigures;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Counts the client's calls and by which node they were served; what metrics would tell. */
final class Tally implements FailoverMetrics {
  private static final Set<String> WRITES = Set.of("SET", "SETBIT", "ZADD");
  private static final long NOTICED_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private final Map<NodeAddress, LongAdder> reads = new ConcurrentHashMap<>();
  private final Map<NodeAddress, LongAdder> writes = new ConcurrentHashMap<>();
  private final LongAdder errors = new LongAdder();
  private final Set<UnderWay> underWay = ConcurrentHashMap.newKeySet();
  private final Consumer<String> failures;
  private volatile ClientFigures figures;

  Tally(Consumer<String> failures) {
    this.failures = failures;
  }

  @Override
  public FailoverMetrics ofClient(ClientFigures client) {
    figures = client;
    return this;
  }

  @Override
  public CallObserver calls() {
    return (client, database, operation, batchSize) -> {
      UnderWay call = new UnderWay(operation);
      underWay.add(call);
      return call;
    };
  }

  private final class UnderWay implements CallObserver.Call {
    private final String operation;
    private final long begin = System.nanoTime();

    UnderWay(String operation) {
      this.operation = operation;
    }

    @Override
    public void ended(CallObserver.Result result) {
      underWay.remove(this);
      count(operation, result);
    }
  }

  private void count(String operation, CallObserver.Result result) {
    if (result.failure() != null) {
      errors.increment();
      failures.accept(result.failure().getMessage());
    } else if (result.node() != null) {
      (WRITES.contains(operation) ? writes : reads)
          .computeIfAbsent(result.node(), n -> new LongAdder())
          .increment();
    }
  }

  /**
   * Calls without an answer for so long that somebody notices: for a master, or from a frozen one.
   */
  long waiting() {
    long now = System.nanoTime();
    return underWay.stream().filter(c -> now - c.begin > NOTICED_NANOS).count();
  }

  /** What only the client knows: lag. */
  ClientFigures figures() {
    return figures;
  }

  long reads(NodeAddress node) {
    return sum(reads, node);
  }

  long writes(NodeAddress node) {
    return sum(writes, node);
  }

  private static long sum(Map<NodeAddress, LongAdder> counts, NodeAddress node) {
    LongAdder count = counts.get(node);
    return count == null ? 0 : count.sum();
  }

  /** Calls that ended with an exception, since the start. */
  long errors() {
    return errors.sum();
  }
}
