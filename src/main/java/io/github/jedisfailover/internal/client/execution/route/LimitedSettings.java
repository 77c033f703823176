package io.github.jedisfailover.internal.client.execution.route;

import io.github.jedisfailover.config.FailoverConfig;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Supplies the client's current settings with the {@code callTimeout} of a view. Thread-safe. */
@NullMarked
public final class LimitedSettings implements Supplier<FailoverConfig> {
  private final Supplier<FailoverConfig> client;
  private final Function<FailoverConfig, Duration> limit;
  private volatile Derived cached;

  private record Derived(FailoverConfig from, FailoverConfig limited) {}

  public LimitedSettings(
      Supplier<FailoverConfig> client, Function<FailoverConfig, Duration> limit) {
    this.client = client;
    this.limit = limit;
    cached = derive(client.get()); // This rejects an invalid limit at once.
  }

  private Derived derive(FailoverConfig from) {
    Duration own = limit.apply(from);
    return new Derived(
        from, own.equals(from.callTimeout()) ? from : from.toBuilder().callTimeout(own).build());
  }

  @Override
  public FailoverConfig get() {
    FailoverConfig now = client.get();
    Derived known = cached;
    if (known.from() != now) {
      known = derive(now);
      cached = known; // Concurrent threads derive equal settings.
    }
    return known.limited();
  }
}
