package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.Resp2Replies;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Response;

/** Forwards commands to another transaction, and converts their raw replies to the RESP2 form. */
@NullMarked
final class RawTransaction extends AbstractTransaction {
  private final AbstractTransaction transaction;

  RawTransaction(AbstractTransaction transaction) {
    super(null); // This class builds no commands.
    this.transaction = transaction;
  }

  @Override
  protected <T> Response<T> appendCommand(CommandObject<T> command) {
    return transaction.executeCommand(Resp2Replies.of(command));
  }

  @Override
  public void multi() {
    transaction.multi();
  }

  @Override
  public String watch(String... keys) {
    return transaction.watch(keys);
  }

  @Override
  public String watch(byte[]... keys) {
    return transaction.watch(keys);
  }

  @Override
  public String unwatch() {
    return transaction.unwatch();
  }

  @Override
  public @Nullable List<Object> exec() {
    return transaction.exec();
  }

  @Override
  public String discard() {
    return transaction.discard();
  }

  @Override
  public void close() {
    transaction.close();
  }
}
