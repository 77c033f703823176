package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.CommandBuilders;
import io.github.jedisfailover.internal.base.jedis.CommandEdit;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Response;

/** Edits each command, and forwards it to another transaction. */
@NullMarked
final class EditedTransaction extends AbstractTransaction {
  private final AbstractTransaction transaction;
  private final CommandEdit edit;

  EditedTransaction(AbstractTransaction transaction, CommandEdit edit) {
    super(CommandBuilders.of(transaction));
    this.edit = edit;
    this.transaction = transaction;
  }

  @Override
  protected <T> Response<T> appendCommand(CommandObject<T> command) {
    return transaction.executeCommand(edit.apply(command));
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
