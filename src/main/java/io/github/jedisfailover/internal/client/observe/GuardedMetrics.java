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

/** The application's port for one client's figures; never throws. */
@NullMarked
final class GuardedMetrics implements FailoverMetrics {
  private final FailoverMetrics port;
  private final CallbackGuard guard;

  GuardedMetrics(FailoverMetrics port, CallbackGuard guard) {
    this.port = port;
    this.guard = guard;
  }

  @Override
  public FailoverMetrics ofClient(ClientFigures figures) {
    return guarded(guard.ask(() -> port.ofClient(figures), NONE));
  }

  @Override
  public FailoverMetrics ofMonitor(String monitor) {
    return guarded(guard.ask(() -> port.ofMonitor(monitor), NONE));
  }

  private FailoverMetrics guarded(FailoverMetrics made) {
    return made == NONE ? made : new GuardedMetrics(made, guard);
  }

  @Override
  public void detached() {
    guard.run(port::detached);
  }

  @Override
  public void topologyChanged(TopologySnapshot before, TopologySnapshot after) {
    guard.run(() -> port.topologyChanged(before, after));
  }

  @Override
  public PoolMetrics pool(String name) {
    return guard.ask(() -> port.pool(name), PoolMetrics.NONE);
  }

  @Override
  public CallObserver calls() {
    return guard.ask(port::calls, CallObserver.NONE);
  }

  @Override
  public void retried(String reason) {
    guard.run(() -> port.retried(reason));
  }

  @Override
  public void retried(String reason, String category) {
    guard.run(() -> port.retried(reason, category));
  }

  @Override
  public void refused(String category) {
    guard.run(() -> port.refused(category));
  }

  @Override
  public void outcomeUnknown() {
    guard.run(port::outcomeUnknown);
  }

  @Override
  public void outcomeUnknown(String category) {
    guard.run(() -> port.outcomeUnknown(category));
  }

  @Override
  public void parked(long nanos) {
    guard.run(() -> port.parked(nanos));
  }

  @Override
  public void tooStale() {
    guard.run(port::tooStale);
  }

  @Override
  public void writesResumed(long nanos) {
    guard.run(() -> port.writesResumed(nanos));
  }

  @Override
  public void connectionsCut(NodeAddress node, int count) {
    guard.run(() -> port.connectionsCut(node, count));
  }

  @Override
  public void subscriptionGap(long millis) {
    guard.run(() -> port.subscriptionGap(millis));
  }

  @Override
  public void measured(MeterDefinition meter, long amount, String... tags) {
    guard.run(() -> port.measured(meter, amount, tags));
  }

  @Override
  public void gauge(MeterDefinition meter, DoubleSupplier value, String... tags) {
    guard.run(() -> port.gauge(meter, value, tags));
  }

  @Override
  public void monitorDelay(long millis) {
    guard.run(() -> port.monitorDelay(millis));
  }
}
