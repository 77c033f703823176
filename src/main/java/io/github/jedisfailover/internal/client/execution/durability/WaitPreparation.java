package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.client.execution.route.Deadline;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.HelloRole;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Prepares a pooled connection for an application's {@code WAIT} or {@code WAITAOF}, so that the
 * command covers the writes of all other connections. The marker needs a round trip of its own,
 * because the command would use up its timeout behind a rejected one. Not thread-safe: each call
 * has its own.
 */
@NullMarked
public final class WaitPreparation {
  /** On these versions, every command moves a connection's offset to that of the master. */
  private static final Pattern NEEDS_NO_MARKER = Pattern.compile("(6|7\\.0)\\..*");

  private final String name;
  private final MarkerCommands markers;
  private final Deadline deadline;
  private @Nullable Position demotedAt; // Where the writes of a demoted master have ended.

  WaitPreparation(String name, MarkerCommands markers, Deadline deadline) {
    this.name = name;
    this.markers = markers;
    this.deadline = deadline;
  }

  /**
   * Sends a marker. A switchover pauses it, so the call continues at the next master if that has
   * all writes of the previous one.
   *
   * <p>A connection needs no further marker until the client writes again. Each marker would move
   * the awaited offset, so that a caller who polls might never see it acknowledged.
   *
   * @param generation identifies the client's writes so far
   * @throws LeaseFailedException if the call must try again
   * @throws JedisDataException if the server accepts no marker
   */
  public void mark(NodePool master, NodeConnection connection, long generation) {
    Position required = demotedAt;
    if (required != null
        && MasterQuery.beforeRetry(master.address(), connection)
            .filter(next -> next.contains(required))
            .isEmpty()) {
      throw new JedisConnectionException(
          "The master was replaced by a node that may lack some of its writes");
    }
    // A marker for WAIT may not have entered the append-only file.
    long stamp = "WAIT".equals(name) ? generation : -generation;
    CommandArguments marker = connection.markedGeneration() == stamp ? null : markers.first();
    do {
      marker = send(marker, master, connection);
    } while (marker != null);
    connection.markedGeneration(stamp);
  }

  /**
   * Checks the role behind the marker, if any. Returns the marker to try next, or null if the
   * connection is ready.
   */
  private @Nullable CommandArguments send(
      @Nullable CommandArguments marker, NodePool master, NodeConnection connection) {
    if (marker != null) {
      connection.ask(marker);
    }
    connection.ask(HelloRole.QUERY); // A replica accepts PUBLISH too.
    int millis = (int) Math.min(Integer.MAX_VALUE, Math.max(1, deadline.leftNanos() / 1_000_000));
    Object reply = connection.questions().blockingReplyWithin(millis);
    Object hello = marker == null ? reply : connection.questions().replyWithin(0);
    if (!HelloRole.allowsMaster(hello)) {
      throw demotion(master, connection);
    }
    if (marker == null
        || !(reply instanceof JedisDataException error)
        || NEEDS_NO_MARKER.matcher(HelloRole.field(hello, "version")).matches()) {
      return null;
    }
    CommandArguments next = markers.after(marker, error);
    if (next == null) {
      throw withoutMarker(master, error);
    }
    return next;
  }

  private JedisConnectionException demotion(NodePool master, NodeConnection connection) {
    connection.ask(ReplicationInfo.QUESTION);
    demotedAt = MasterOffset.of(connection.questions().replyWithin(0)).position();
    String text = master.address() + " has become a replica";
    return demotedAt == null
        ? new JedisConnectionException(text)
        : new LeaseFailedException(LeaseFailedException.Reason.CONNECT, text, null);
  }

  private JedisDataException withoutMarker(NodePool master, JedisDataException error) {
    String text =
        "%s was not sent because it would not cover earlier writes: %s accepts no marker command (%s). Send it in one pipeline with the writes, or grant +function|restore if a permission is missing";
    return new JedisDataException(
        text.formatted(name, master.address(), error.getMessage()), error);
  }
}
