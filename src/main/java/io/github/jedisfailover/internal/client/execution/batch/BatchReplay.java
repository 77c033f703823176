package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.PipelineReplay;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Continues a pipeline of Jedis' own as a batch, with the settings of its client or view. */
@NullMarked
public record BatchReplay(BatchExecutor batches) implements PipelineReplay {
  @Override
  public List<Object> run(
      NodePool demoted, List<CommandArguments> commands, List<Object> answered) {
    List<QueuedCommand<?>> again = new ArrayList<>(commands.size());
    for (int i = 0; i < commands.size(); i++) {
      again.add(batches.queue(new CommandObject<>(commands.get(i), BuilderFactory.RAW_OBJECT)));
    }
    for (int i = 0; i < answered.size(); i++) {
      again.get(i).arrived(answered.get(i));
    }
    try {
      if (answered.isEmpty()) {
        batches.runAfterWrites(again, true);
      } else {
        batches.resume(again, demoted);
      }
    } catch (OutcomeUnknownException e) {
      throw e;
    } catch (JedisException e) {
      // The caller gets one outcome for the whole pipeline, and the master ran its first part.
      String text = "Pipeline applied in part: the master was demoted, and the rest failed: ";
      throw new OutcomeUnknownException(text + e.getMessage(), e);
    }
    List<Object> replies = new ArrayList<>(again.size());
    for (QueuedCommand<?> command : again) {
      try {
        replies.add(command.get());
      } catch (JedisDataException e) {
        replies.add(e);
      }
    }
    return replies;
  }
}
