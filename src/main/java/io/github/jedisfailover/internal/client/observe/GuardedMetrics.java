package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.internal.base.runtime.CallbackGuard;
import io.github.jedisfailover.metrics.CallObserver;
import io.github.jedisfailover.metrics.ClientFigures;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.MeterDefinition;
import io.github.jedisfailover.metrics.PoolMetrics;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.NullMarked;

/** Wraps the application's metrics of one client, so that their exceptions never propagate. */
@NullMarked
final class GuardedMetrics implements FailoverMetrics {
  private final FailoverMetrics delegate;
  private final CallbackGuard guard;

  GuardedMetrics(FailoverMetrics delegate, CallbackGuard guard) {
    this.delegate = delegate;
    this.guard = guard;
  }

  @Override
  public FailoverMetrics ofClient(ClientFigures figures) {
    return guarded(guard.ask(() -> delegate.ofClient(figures), NONE));
  }

  @Override
  public FailoverMetrics ofMonitor(String monitor) {
    return guarded(guard.ask(() -> delegate.ofMonitor(monitor), NONE));
  }

  private FailoverMetrics guarded(FailoverMetrics metrics) {
    return metrics == NONE ? metrics : new GuardedMetrics(metrics, guard);
  }

  @Override
  public void detached() {
    guard.run(delegate::detached);
  }

  @Override
  public void topologyChanged(TopologySnapshot before, TopologySnapshot after) {
    guard.run(() -> delegate.topologyChanged(before, after));
  }

  @Override
  public PoolMetrics pool(String name) {
    return guard.ask(() -> delegate.pool(name), PoolMetrics.NONE);
  }

  @Override
  public CallObserver calls() {
    return guard.ask(delegate::calls, CallObserver.NONE);
  }

  @Override
  public void retried(String reason) {
    guard.run(() -> delegate.retried(reason));
  }

  @Override
  public void retried(String reason, String category) {
    guard.run(() -> delegate.retried(reason, category));
  }

  @Override
  public void refused(String category) {
    guard.run(() -> delegate.refused(category));
  }

  @Override
  public void outcomeUnknown() {
    guard.run(delegate::outcomeUnknown);
  }

  @Override
  public void outcomeUnknown(String category) {
    guard.run(() -> delegate.outcomeUnknown(category));
  }

  @Override
  public void parked(long nanos) {
    guard.run(() -> delegate.parked(nanos));
  }

  @Override
  public void tooStale() {
    guard.run(delegate::tooStale);
  }

  @Override
  public void writesResumed(long nanos) {
    guard.run(() -> delegate.writesResumed(nanos));
  }

  @Override
  public void connectionsCut(NodeAddress node, int count) {
    guard.run(() -> delegate.connectionsCut(node, count));
  }

  @Override
  public void subscriptionGap(long millis) {
    guard.run(() -> delegate.subscriptionGap(millis));
  }

  @Override
  public void measured(MeterDefinition meter, long amount, String... tags) {
    guard.run(() -> delegate.measured(meter, amount, tags));
  }

  @Override
  public void gauge(MeterDefinition meter, DoubleSupplier value, String... tags) {
    guard.run(() -> delegate.gauge(meter, value, tags));
  }

  @Override
  public void monitorDelay(long millis) {
    guard.run(() -> delegate.monitorDelay(millis));
  }
}
