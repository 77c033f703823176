package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.client.pool.NodePool;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Limits how long an attempt waits for its node, so that the call ends at its deadline.
 *
 * <p>An attempt at the start of a call has its whole socket timeout, as in Jedis, also if that is
 * longer than {@code callTimeout}. A later attempt has only the time that is left.
 */
@NullMarked
final class AttemptTimeout {
  /** An attempt that begins within this time counts as the start of its call. */
  private static final long START_MILLIS = 50;

  private AttemptTimeout() {}

  /**
   * @param elapsedNanos since the call began
   * @return 0 if the connection's own timeouts apply
   */
  static int millis(CallContext context, long elapsedNanos) {
    FailoverConfig config = context.config();
    if (context.isLimited()) {
      return (int) Math.max(1, (config.callTimeout().toNanos() - elapsedNanos) / 1_000_000);
    }
    long elapsed = TimeUnit.NANOSECONDS.toMillis(elapsedNanos);
    int socketTimeout = config.clientConfig().getSocketTimeoutMillis();
    if (elapsed < START_MILLIS || socketTimeout == 0) {
      return 0;
    }
    long left = Math.max(config.callTimeout().toMillis(), socketTimeout) - elapsed;
    return (int) Math.max(NodePool.SHORTEST_ATTEMPT_MILLIS, left);
  }
}
