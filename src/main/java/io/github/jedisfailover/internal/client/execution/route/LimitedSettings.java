package io.github.jedisfailover.internal.client.execution.route;

import io.github.jedisfailover.internal.base.settings.ClientSettings;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Supplies the client's current settings with the {@code callTimeout} of a view. Thread-safe. */
@NullMarked
public final class LimitedSettings implements Supplier<ResolvedConfig> {
  private final Supplier<ResolvedConfig> client;
  private final Function<ResolvedConfig, Duration> limit;
  private volatile Derived cached;

  private record Derived(ResolvedConfig from, ResolvedConfig limited) {}

  public LimitedSettings(
      Supplier<ResolvedConfig> client, Function<ResolvedConfig, Duration> limit) {
    this.client = client;
    this.limit = limit;
    cached = derive(client.get()); // This rejects an invalid limit at once.
  }

  private Derived derive(ResolvedConfig from) {
    Duration own = limit.apply(from);
    return new Derived(
        from,
        own.equals(from.callTimeout())
            ? from
            : from.with(draft -> draft.set(ClientSettings.CALL_TIMEOUT, own)));
  }

  @Override
  public ResolvedConfig get() {
    ResolvedConfig now = client.get();
    Derived known = cached;
    if (known.from() != now) {
      known = derive(now);
      cached = known; // Concurrent threads derive equal settings.
    }
    return known.limited();
  }
}
