package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;

/**
 * Runs the commands of a pipeline that a demoted master has refused on the new master, in order.
 */
@NullMarked
public interface PipelineReplay {
  /**
   * Runs the commands that had no effect, or throws if that is not safe.
   *
   * @param commands a part of the pipeline that includes the first refused command, or a later part
   * @param replies the demoted master's replies to them; empty if they were not sent
   * @return one reply per command, including the server's errors
   */
  List<Object> run(NodePool demoted, List<CommandArguments> commands, List<Object> replies);

  /** Applies this replay to a borrowed connection until it is returned. */
  default Connection installOn(Connection borrowed) {
    if (borrowed instanceof NodeConnection lent) {
      NodePool master = NodePool.lenderOf(lent);
      lent.followedBy((sent, replies) -> run(master, sent, replies));
    }
    return borrowed;
  }
}
