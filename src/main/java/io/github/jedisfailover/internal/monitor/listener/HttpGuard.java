package io.github.jedisfailover.internal.monitor.listener;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Closes connections that send HTTP requests, as Redis does. Any web page can make a browser post a
 * form to this port. The HTTP headers would fail as unknown commands, but the body would be
 * executed. Thread-safe.
 */
@NullMarked
final class HttpGuard {
  private static final Log log = Log.of(HttpGuard.class);
  private static final Set<String> HTTP_ONLY = Set.of("post", "host:");

  private final String owner;
  private final MonotonicClock clock;
  private final WarnPace warnings = new WarnPace();

  HttpGuard(String owner, MonotonicClock clock) {
    this.owner = owner;
    this.clock = clock;
  }

  /**
   * Whether the connection must be closed without a reply.
   *
   * @param client the description of the client for the log
   */
  boolean refuses(List<String> request, String client) {
    boolean http = HTTP_ONLY.contains(request.get(0).toLowerCase(Locale.ROOT));
    if (http && warnings.due(clock.millis())) {
      log.warn(
          "[{}] Closed the connection of {}, which sent an HTTP request to the monitor's"
              + " port. This may be a cross-protocol attack from a web page. Protect the port"
              + " with a password",
          owner,
          client);
    }
    return http;
  }
}
