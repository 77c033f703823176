package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.runtime.EventDispatcher;
import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.embedded.ElectionRuntime;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import io.github.jedisfailover.metrics.FailoverMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Takes the lead of node election for an operator's command, and keeps it until it is closed. */
@NullMarked
public final class TemporaryLeader implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(35);

  private final ElectionRuntime runtime;

  public TemporaryLeader(Map<String, String> settings) {
    NamedSettings named = new NamedSettings(new ClientDraft());
    named.add(Map.of("clientName", "cli"));
    named.add(settings);
    ResolvedConfig config = named.build();

    runtime =
        new ElectionRuntime(
            config.group(),
            named.monitor().orElseThrow(),
            new EventDispatcher(config.clientName(), List.of()),
            FailoverMetrics.NONE,
            action -> {});
  }

  /**
   * @throws ExitException if the command is refused
   */
  public void order(Order order) {
    order(order, error -> false);
  }

  /**
   * @param repeats whether the command is sent again after this error
   * @throws ExitException if the command is refused
   */
  public void order(Order order, Predicate<String> repeats) {
    Optional<String> error;
    do {
      error = runtime.order(order, LIMIT);
    } while (error.filter(repeats).isPresent());
    if (error.isPresent()) {
      throw new ExitException(Exit.REFUSED, error.get());
    }
  }

  @Override
  public void close() {
    runtime.close();
  }
}
