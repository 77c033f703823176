package io.github.jedisfailover.internal.client.execution.marking;

import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.execution.durability.CallScope;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.ServerIdentity.Instance;
import io.github.jedisfailover.internal.client.pool.marker.Marker;
import io.github.jedisfailover.internal.client.pool.marker.MarkerKey;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import io.github.jedisfailover.internal.client.routing.limits.StallWait;
import io.github.jedisfailover.internal.client.routing.retry.SeparateMarkerRule;
import io.github.jedisfailover.internal.client.routing.retry.WriteScope;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Applies {@code retryWrites} to the attempts of one call: it lets them outlast a stall, and has a
 * marker precede them. Not thread-safe.
 */
@NullMarked
public final class WriteProtection {
  /** A call without a reply may be what crashes the servers, so a marker permits only one retry. */
  private static final int MOST_UNANSWERED = 2;

  private final CallScope context;
  private final MarkerKeys keys;
  private WriteScope scope = WriteScope.HARMLESS;
  private boolean marks = true;
  private boolean repeatable;
  private int unanswered;

  // These fields belong to the current attempt.
  private @Nullable MarkerKey key;
  private @Nullable Marker marker;
  private @Nullable SharedCall call;

  public WriteProtection(CallScope context, MarkerKeys keys) {
    this.context = context;
    this.keys = keys;
  }

  /** Returns whether the setting applies. A call that fails fast waits for no reply or verdict. */
  public static boolean appliesTo(CallScope context) {
    return context.config().retryWrites() && !context.failsFast();
  }

  /**
   * Sets what the following attempts send. Without it, they are not protected.
   *
   * @param mayRunTwice whether the call is also retried after an unknown outcome
   */
  public void cover(WriteScope commands, boolean mayRunTwice) {
    scope = commands;
    repeatable = mayRunTwice;
  }

  public boolean isActive() {
    return scope.outlastsStall();
  }

  /** Sends the next attempt on a pooled connection without a marker. */
  public void omitNextMarker() {
    marks = false;
  }

  /**
   * Prepares an attempt on a pooled connection. If it throws, the write is unsent.
   *
   * @param start when the call began
   */
  public void prepare(NodePool pool, NodeConnection connection, long start) {
    reset();

    if (needsMarker()) {
      key =
          keyFor(
              connection,
              OwnCommands.pooled(pool, connection, () -> context.limits(start).replyMillis()),
              start);
    }
    marks = true;
  }

  /**
   * Also sends the marker now if the {@link SeparateMarkerRule} applies to the attempt's first
   * command.
   */
  public void prepare(
      NodePool pool, NodeConnection connection, CommandArguments first, long start) {
    prepare(pool, connection, start);
    MarkerKey prepared = key;
    Instance server = connection.server().instance();
    if (prepared == null
        || server == null
        || !SeparateMarkerRule.applies(server.release(), prepared.markerBytes(), first)) {
      return;
    }
    key = null;
    Marker sent = prepared.next();
    Object reply =
        OwnCommands.pooled(pool, connection, () -> context.limits(start).replyMillis())
            .run(List.of(sent.command()))
            .get(0);
    sent.replied(reply);
    if (reply instanceof JedisDataException error
        && ServerError.of(error) == ServerError.READONLY) {
      // The monitors are about to disconnect the clients of this node.
      throw new LeaseFailedException(
          LeaseFailedException.Reason.CONNECT, pool.address() + " is no longer the master", error);
    }
    marker = sent;
  }

  /** Prepares an attempt on a shared connection, which sends the marker itself. */
  public void prepare(NodePool pool, SharedConnection shared, SharedCall write, long start) {
    reset();
    if (needsMarker()) {
      key =
          keyFor(
              (NodeConnection) shared.connection(), OwnCommands.shared(pool, shared, write), start);
      write.markWith(key);
      call = write;
    }
  }

  /**
   * Lets a marker precede the next command of a prepared connection. Returns false if none is due.
   */
  public boolean markNext(NodeConnection connection) {
    MarkerKey prepared = key;
    if (prepared != null) {
      connection.questions().markNext(() -> stamp(prepared));
    }
    return prepared != null;
  }

  /** Classifies the prepared attempt for the decision whether it waits through a stall. */
  public StallWait stallWait() {
    if (!isActive()) {
      return StallWait.NONE;
    }
    if (repeatable) {
      return StallWait.REPEATABLE;
    }
    boolean marked = key != null || marker != null && !marker.wasRefused();
    return marked && unanswered + 1 < MOST_UNANSWERED ? StallWait.VERDICT : StallWait.REPLY;
  }

  /** Counts an unanswered attempt, and returns its marker if that can permit a retry. */
  public @Nullable Marker takeMarker() {
    Marker sent = marker();
    reset();
    unanswered++;
    return sent == null || sent.wasRefused() || unanswered >= MOST_UNANSWERED ? null : sent;
  }

  /** Continues the count of a call that the application resends with its script's text. */
  public void continues(WriteProtection earlier) {
    unanswered = earlier.unanswered;
  }

  private Marker stamp(MarkerKey prepared) {
    marker = prepared.next();
    return marker;
  }

  /** Returns the marker that the current attempt has sent, or null. */
  public @Nullable Marker marker() {
    return call == null ? marker : call.marker();
  }

  /** Records that the caller gets the replies to this many writes of the current attempt. */
  public void acknowledged(int writes) {
    Marker sent = marker();
    if (sent != null) {
      sent.acknowledged(writes);
    }
  }

  /** Ends the current attempt. */
  public void reset() {
    key = null;
    marker = null;
    call = null;
  }

  private boolean needsMarker() {
    return marks && scope == WriteScope.RETRIED;
  }

  private @Nullable MarkerKey keyFor(NodeConnection connection, OwnCommands server, long start) {
    return keys.keyFor(connection, server, start + context.limitRule().longestNanos());
  }
}
