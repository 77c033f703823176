package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.CommandBuilders;
import io.github.jedisfailover.internal.base.jedis.CommandEdit;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Response;

/** Edits each command, and forwards it to another pipeline. */
@NullMarked
final class EditedPipeline extends AbstractPipeline {
  private final AbstractPipeline pipeline;
  private final CommandEdit edit;

  EditedPipeline(AbstractPipeline pipeline, CommandEdit edit) {
    super(CommandBuilders.of(pipeline));
    this.edit = edit;
    this.pipeline = pipeline;
  }

  @Override
  protected <T> Response<T> appendCommand(CommandObject<T> command) {
    return pipeline.executeCommand(edit.apply(command));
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
