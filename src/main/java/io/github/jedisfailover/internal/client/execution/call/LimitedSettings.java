package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.config.FailoverConfig;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** A client's settings in force, with another deadline. Thread-safe. */
@NullMarked
final class LimitedSettings implements Supplier<FailoverConfig> {
  private final Supplier<FailoverConfig> client;
  private final Duration limit;
  private volatile Made made = new Made(null, null);

  private record Made(FailoverConfig from, FailoverConfig limited) {}

  LimitedSettings(Supplier<FailoverConfig> client, Duration limit) {
    this.client = client;
    this.limit = limit;
    get(); // tells at once if there is no such limit
  }

  @Override
  public FailoverConfig get() {
    FailoverConfig now = client.get();
    Made known = made;
    if (known.from() != now) {
      known = new Made(now, now.toBuilder().callTimeout(limit).build());
      made = known; // two threads at once make the same
    }
    return known.limited();
  }
}
