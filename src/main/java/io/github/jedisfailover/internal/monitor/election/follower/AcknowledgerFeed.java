package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.replication.Acknowledgers;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction.Acknowledge;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Gives the client its {@link Acknowledgers}, and the time until which they are current. A leader
 * relies on a raised {@code copies} after ten seconds, so a client that was paused or has heard
 * nothing must stop using the lower value before then.
 */
@NullMarked
final class AcknowledgerFeed {
  static final long CURRENT_MILLIS = 5_000;

  /** The first messages after an interruption may have waited in a buffer since its beginning. */
  static final long BACKLOG_MILLIS = 1_000;

  private final Consumer<Acknowledge> client;
  private @Nullable AcknowledgerRule rule;
  private Optional<Acknowledgers> decided = Optional.empty();
  private @Nullable Acknowledge told;
  private long informedAt = Context.NEVER;
  private long resumedAt = Context.NEVER;
  private long untilMillis = Context.NEVER;

  AcknowledgerFeed(Consumer<Acknowledge> client) {
    this.client = client;
  }

  /** Called for each heartbeat, and with the start of each survey that a node has answered. */
  void informed(long atMillis) {
    if (informedAt != Context.NEVER && atMillis - informedAt >= CURRENT_MILLIS) {
      resumedAt = atMillis;
    }
    informedAt = Math.max(informedAt, atMillis);
    if (informedAt - resumedAt >= BACKLOG_MILLIS) {
      untilMillis = informedAt + CURRENT_MILLIS;
    }
  }

  /**
   * Tells the client what has changed.
   *
   * @param next {@code null} while Sentinels or voters manage the group
   * @param contested whether outdated Sentinels or voters run, which may promote any replica
   */
  void update(@Nullable AcknowledgerRule next, boolean contested) {
    long until = contested ? Context.NEVER : untilMillis;
    if (next == null || !next.equals(rule)) {
      decided = Optional.ofNullable(next).map(AcknowledgerRule::decide);
    }
    rule = next;
    if (told == null || told.untilMillis() != until || !told.current().equals(decided)) {
      told = Acknowledge.of(decided, until);
      client.accept(told);
    }
  }

  /** Makes the next update tell the client again. */
  void repeat() {
    told = null;
  }
}
