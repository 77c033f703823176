package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.Resp2Replies;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Response;

/** Forwards commands to another pipeline, and converts their raw replies to the RESP2 form. */
@NullMarked
final class RawPipeline extends AbstractPipeline {
  private final AbstractPipeline pipeline;

  RawPipeline(AbstractPipeline pipeline) {
    super(null); // This class builds no commands.
    this.pipeline = pipeline;
  }

  @Override
  protected <T> Response<T> appendCommand(CommandObject<T> command) {
    return pipeline.executeCommand(Resp2Replies.of(command));
  }

  @Override
  public void sync() {
    pipeline.sync();
  }

  @Override
  public void close() {
    pipeline.close();
  }
}
