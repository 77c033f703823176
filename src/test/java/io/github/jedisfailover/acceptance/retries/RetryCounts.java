package io.github.jedisfailover.acceptance.retries;

import io.github.jedisfailover.metrics.ClientFigures;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.MeterDefinition;
import io.github.jedisfailover.testsupport.SharedCounts;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Records the reasons of a client's retries, its parked calls and its use of shared connections.
 */
final class RetryCounts implements FailoverMetrics {
  private final Queue<String> reasons = new ConcurrentLinkedQueue<>();
  private final SharedCounts sharing = new SharedCounts();
  private volatile ClientFigures figures;

  @Override
  public FailoverMetrics ofClient(ClientFigures client) {
    figures = client;
    return this;
  }

  @Override
  public void retried(String reason) {
    reasons.add(reason);
  }

  @Override
  public void measured(MeterDefinition meter, long amount, String... tags) {
    sharing.measured(meter, amount, tags);
  }

  List<String> reasons() {
    return List.copyOf(reasons);
  }

  int parkedCalls() {
    return figures.parkedCalls();
  }

  SharedCounts sharing() {
    return sharing;
  }
}
