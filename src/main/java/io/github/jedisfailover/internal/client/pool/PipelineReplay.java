package io.github.jedisfailover.internal.client.pool;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/** Runs in order what another master has refused since it is none any more. */
@NullMarked
public interface PipelineReplay {
  /**
   * Runs those that had no effect, or throws.
   *
   * @param commands from the first one that was refused on
   * @param replies of the demoted master
   * @return a reply for each, errors of the server among them
   */
  List<Object> run(NodePool demoted, List<CommandArguments> commands, List<Object> replies);
}
