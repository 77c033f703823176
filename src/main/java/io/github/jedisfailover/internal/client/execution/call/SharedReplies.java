package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.client.execution.durability.DurableWrite;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.pool.connection.CommandListener;
import io.github.jedisfailover.internal.client.pool.connection.NodeEvidence;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Records what the replies of a multiplexed call show about its node, and what later reads must
 * see. A pooled connection records that itself.
 */
@NullMarked
final class SharedReplies {

  private SharedReplies() {}

  /**
   * @param call has all its replies
   * @param commands its commands, without {@code MULTI} and {@code EXEC}
   * @param write null unless they had to be durable
   */
  static void record(
      CallContext context,
      Lane lane,
      SharedCall call,
      List<CommandArguments> commands,
      @Nullable DurableWrite write) {
    NodeEvidence evidence = lane.pool().evidence();
    List<?> replies = call.replies();
    for (Object reply : replies) {
      if (reply instanceof JedisDataException error) {
        evidence.sawError(error);
        error.fillInStackTrace(); // It would show the stack of the thread that read it.
      }
    }
    if (replies.size() > commands.size()) {
      replies = call.reply() instanceof List<?> executed ? executed : List.of();
    }
    CommandListener reads =
        lane.isReplica()
            ? CommandListener.NOBODY
            : commands.size() == 1 ? context.following() : context.following().forArrivedReplies();
    boolean served = false;
    for (int i = 0; i < commands.size(); i++) {
      CommandArguments command = commands.get(i);
      if (i >= replies.size() || replies.get(i) instanceof JedisDataException) {
        reads.failed(command);
      } else {
        served = true;
        evidence.succeeded(command);
        report(command, replies.get(i), write, reads);
      }
    }
    if (served) {
      recordServed(context, lane, call);
    }
  }

  private static void report(
      CommandArguments command,
      @Nullable Object reply,
      @Nullable DurableWrite write,
      CommandListener reads) {
    if (write != null && write.hasWaited()) {
      reads.endedBeforeOffset(command, reply);
    } else if (write != null && write.changedNothing()) {
      reads.failed(command);
    } else {
      reads.ended(command, reply);
    }
  }

  private static void recordServed(CallContext context, Lane lane, SharedCall call) {
    lane.pool().evidence().served();
    if (call.marker() != null && call.replyBefore() instanceof Long) {
      lane.pool().evidence().acceptedWrite(); // Unlike a script, its marker always needs replicas.
    }
    if (call.wasAtWriteLimit()) {
      lane.pool().sharing().advice().reachedWriteLimit(lane.pool(), context.clock().nanos());
    }
  }
}
