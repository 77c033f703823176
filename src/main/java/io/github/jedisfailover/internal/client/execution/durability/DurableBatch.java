package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.multiplex.Batch;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall;
import io.github.jedisfailover.internal.client.routing.SharedCommands;
import io.github.jedisfailover.internal.client.routing.retry.SeparateMarkerRule;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * Sends the replicated writes of many callers on a shared connection, followed by a single {@code
 * WAIT}.
 */
@NullMarked
public final class DurableBatch implements Batch {
  /** Each caller keeps its own deadline, so only {@code copyTimeout} limits the batch. */
  private static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

  private final CallScope context;
  private final NodePool master;
  private final NodeConnection connection;
  private final Queue<Consumer<Object>> unread = new ArrayDeque<>(2);
  private long packetBytes; // Only counted for a server that stalls after a pause.
  private @Nullable DurableWrite outcome;

  public DurableBatch(CallScope context, NodePool master, NodeConnection connection) {
    this.context = context;
    this.master = master;
    this.connection = connection;
  }

  @Override
  public void run(List<SharedCall> calls) {
    DurableWrite all =
        new DurableWrite(
            context.writes(), context, Durability.REPLICATED, context.deadlineIn(UNLIMITED));
    outcome = all;
    all.at(master);
    all.notePosition(connection);
    for (SharedCall call : calls) {
      CommandArguments marker = call.before();
      if (marker != null) {
        makeRoomFor(marker);
        connection.ask(marker);
        unread.add(call::repliedBefore);
      }
      makeRoomFor(call.command());
      all.register(call.command());
      connection.ask(call.command());
      unread.add(
          reply -> {
            call.replied(reply);
            all.replied(reply);
          });
    }
    if (!SeparateMarkerRule.fitsWithChecks(packetBytes)) {
      readReplies();
    }
    all.sendChecks(connection);
    readReplies();
    all.receiveChecks(connection);
  }

  /** Gives a server with the fault of the {@link SeparateMarkerRule} one packet at a time. */
  private void makeRoomFor(CommandArguments command) {
    if (connection.server().stallsAfterPause()) {
      long bytes = SharedCommands.bytes(command);
      if (!SeparateMarkerRule.fitsWithChecks(packetBytes + bytes)) {
        readReplies();
      }
      packetBytes += bytes;
    }
  }

  private void readReplies() {
    while (!unread.isEmpty()) {
      unread.remove().accept(connection.questions().replyWithin(0));
    }
    packetBytes = 0;
  }

  /** Returns the outcome that all writes share, or null if the batch was never run. */
  public @Nullable DurableWrite outcome() {
    return outcome;
  }
}
