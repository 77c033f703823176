package io.github.jedisfailover.internal.client.execution.offsets;

import io.github.jedisfailover.internal.base.text.CommandAdvice;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * What an {@link OffsetLink} knows about its node. Times are values of the monotonic clock. Pure.
 *
 * @param reading the latest reply, which a later failure does not remove; null before the first
 * @param failure null unless the latest query has failed
 * @param createdAt when the link began to connect
 */
@NullMarked
public record NodeOffset(@Nullable Reading reading, @Nullable Failure failure, long createdAt) {
  /** A link repeats a failed query every second, so a refusal that continues is never this old. */
  private static final long REFUSAL_NANOS = 2_000_000_000L;

  /** A write does not wait for a replica whose first reply takes longer. */
  private static final long FIRST_REPLY_NANOS = 500_000_000;

  /**
   * A reply to {@code INFO replication}, and when its query was sent.
   *
   * @param refusesWrites whether the node is a master that lacks its {@code min-replicas-to-write}
   */
  public record Reading(
      String runId, Progress progress, NodeInfo info, boolean refusesWrites, long askedAt) {
    /**
     * Returns the furthest position that the node can have acknowledged. A replica that cannot
     * resume its replication reports no position of its own, but still shows what it has received.
     */
    public Progress asWitness() {
      return progress.hasPosition() || progress.kind() == Progress.Kind.SYNCING
          ? progress
          : new Progress(
              progress.kind(),
              new Position(progress.position().history(), info.written().orElse(1)),
              progress.former(),
              progress.formerUntil());
    }
  }

  /** A query without a usable reply. */
  public record Failure(Kind kind, String text, long at) {
    public enum Kind {
      REFUSED,
      /** The node accepts connections, so it may only be busy. */
      SILENT,
      /** The user may not run {@code INFO}. */
      DENIED,
      /** The node has rejected the login. */
      REJECTED,
      OTHER
    }
  }

  NodeOffset with(Reading next) {
    return new NodeOffset(next, null, createdAt);
  }

  NodeOffset with(Failure next) {
    return new NodeOffset(reading, next, createdAt);
  }

  /** Returns the run ID of the process if it has reported these writes, and otherwise null. */
  public @Nullable String holderOf(SentWrites writes) {
    Reading later = since(writes.sentAt());
    return later != null
            && later.progress().kind() != Progress.Kind.SYNCING
            && later.progress().contains(writes.position())
        ? later.runId()
        : null;
  }

  /** Returns the reading if its query was sent at this time or later, and otherwise null. */
  public @Nullable Reading since(long nanos) {
    return reading != null && reading.askedAt() - nanos >= 0 ? reading : null;
  }

  public boolean refuses(long now) {
    return failure != null
        && failure.kind() == Failure.Kind.REFUSED
        && now - failure.at() < REFUSAL_NANOS;
  }

  /** Whether a write that is sent now could not be confirmed by this node. */
  public boolean isOutOfReach() {
    return failure != null && (failure.kind() != Failure.Kind.SILENT || reading == null);
  }

  /** Whether the node has never accepted the application's credentials. */
  public boolean rejectsLogin() {
    return reading == null && failure != null && failure.kind() == Failure.Kind.REJECTED;
  }

  public boolean isMaster() {
    return reading != null && reading.progress().kind() == Progress.Kind.MASTER;
  }

  public boolean refusesWrites() {
    return failure == null && reading != null && reading.refusesWrites();
  }

  public boolean isDenied() {
    return failure != null && failure.kind() == Failure.Kind.DENIED;
  }

  /** Whether this client has ever read the node's offset and still may, or is about to. */
  public boolean isReached(long now) {
    return reading == null ? failure == null && now - createdAt < FIRST_REPLY_NANOS : !isDenied();
  }

  /** Whether the node has failed, and has not replied for this long. */
  public boolean hasFailedFor(long nanos, long now) {
    return failure != null && now - (reading == null ? createdAt : reading.askedAt()) > nanos;
  }

  /** Returns whether the error means that the user, or any user, may not run {@code INFO}. */
  public static boolean isDenial(JedisDataException error) {
    ServerError kind = ServerError.of(error);
    return kind == ServerError.NOPERM || kind == ServerError.UNKNOWN_COMMAND;
  }

  /** Explains why this replica has acknowledged no write. The text follows its address. */
  public String whySilent() {
    if (failure != null) {
      return isDenied()
          ? "denies INFO (%s). %s"
              .formatted(
                  failure.text(),
                  CommandAdvice.forError(
                      failure.text(), "Grant +info to the application's user on every node"))
          : "does not respond to this client (" + failure.text() + ")";
    }
    if (reading == null) {
      return "has not responded to this client yet";
    }
    return switch (reading.progress().kind()) {
      case MASTER -> "is not a replica";
      case SYNCING -> "is in a full resynchronization";
      case CUT_OFF -> "has no replication link to the master";
      case IN_STEP ->
          "lacks the latest writes, so it lags, is blocked or is cut off from the master";
    };
  }
}
