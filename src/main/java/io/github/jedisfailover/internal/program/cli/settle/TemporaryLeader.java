package io.github.jedisfailover.internal.program.cli.settle;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.runtime.EventDispatcher;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.embedded.ElectionRuntime;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Takes the lead of node election to force a master, and keeps it until it is closed. */
@NullMarked
final class TemporaryLeader implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(35);

  private final String group;
  private final ElectionRuntime runtime;

  TemporaryLeader(Map<String, String> settings) {
    NamedSettings named = new NamedSettings(FailoverConfig.builder().clientName("cli"));
    named.add(settings);
    FailoverConfig config = named.build();
    group = config.masterName();
    runtime =
        new ElectionRuntime(
            config,
            named.monitor().orElseThrow(),
            new EventDispatcher(config.clientName(), List.of()),
            FailoverMetrics.NONE,
            action -> {});
  }

  /**
   * @throws ExitException if the command is refused
   */
  void settle(NodeAddress master) {
    long start = MonotonicClock.SYSTEM.millis();

    Optional<String> error;
    do {
      error = runtime.order(new Order.Settle(group, master), LIMIT);
    } while (error.isPresent() && SettleRequest.awaitsRetry(error.get(), start));
    if (error.isPresent()) {
      throw new ExitException(Exit.REFUSED, error.get());
    }
  }

  @Override
  public void close() {
    runtime.close();
  }
}
