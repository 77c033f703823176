package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.client.execution.route.Deadline;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.RouteTable;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Waits between the rounds of one call, and counts its retries. A call creates it when it first
 * fails or waits. Not thread-safe.
 */
@NullMarked
final class RetryWaits implements AutoCloseable {
  private static final long LOGIN_CHECK_NANOS = 100_000_000;

  private final CallContext context;
  private final RetryState state;
  private final EarlyEnd earlyEnd;
  private boolean maySkipAttempts = true;
  private int skippedAttempts;
  private String retryReason = ""; // Of the last retry that was counted.
  private String retryCategory = "";

  RetryWaits(CallContext context, Deadline deadline, Supplier<String> callName) {
    this.context = context;
    state = new RetryState(context, deadline, callName);
    earlyEnd = new EarlyEnd(context, state, callName);
  }

  RetryState state() {
    return state;
  }

  EarlyEnd earlyEnd() {
    return earlyEnd;
  }

  void countRetry(String reason, String category) {
    retryReason = reason;
    retryCategory = category;
    if (!earlyEnd.isInterrupted()) {
      context.watch().metrics().retried(reason, category);
    }
  }

  /**
   * Waits for the backoff or a new topology. Without a candidate, only the latter can help.
   *
   * @param tried the nodes of the round that has ended
   * @param mostNanos a limit besides the deadline
   */
  void awaitNextRound(
      RouteTable<Lane> round,
      CommandIntent intent,
      List<Lane> tried,
      long shortestNanos,
      long mostNanos) {
    long left = context.watch().checksLogin() ? Math.min(mostNanos, LOGIN_CHECK_NANOS) : mostNanos;
    Lane master = round.master();
    if (master != null && tried.contains(master) && master.pool().waiters().isRefusing()) {
      boolean alone = round.candidates(intent) == 1 && round.candidate(intent, 0, 0) == master;
      skipped(state.awaitMaster(round, shortestNanos, left, alone && maySkipAttempts));
    } else if (round.candidates(intent) > 0 || !tried.isEmpty()) {
      state.awaitNext(
          round.version(), Math.min(left, Math.max(shortestNanos, state.backoffNanos())));
    } else {
      state.awaitNext(round.version(), left);
    }
  }

  private void skipped(int attempts) {
    skippedAttempts += attempts;
    for (int i = 0; i < attempts && !retryReason.isEmpty(); i++) {
      countRetry(retryReason, retryCategory);
    }
  }

  int skippedAttempts() {
    return skippedAttempts;
  }

  void skipNoAttempts() {
    maySkipAttempts = false;
  }

  @Override
  public void close() {
    state.close();
  }
}
