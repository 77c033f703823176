package io.github.jedisfailover.internal.client;

import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.internal.client.observe.jmx.ManagedClient;
import io.github.jedisfailover.metrics.ClientFigures;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;

/** One client for JMX. */
final class ClientForJmx implements ManagedClient {
  private final ClientRuntime runtime;

  ClientForJmx(ClientRuntime runtime) {
    this.runtime = runtime;
  }

  @Override
  public ClientFigures figures() {
    return runtime.observation().figures();
  }

  @Override
  public HealthReport health() {
    return runtime.observation().health();
  }

  @Override
  public String dump() {
    return runtime.observation().dump();
  }

  @Override
  public String readFrom() {
    return runtime.readFrom().toString();
  }

  @Override
  public void readFrom(String policy) {
    runtime.settings().readFrom(ReadFrom.parse(policy));
  }

  @Override
  public void switchover(Optional<NodeAddress> to) {
    runtime.handover().switchover(to);
  }
}
