package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.CommandBuilders;
import io.github.jedisfailover.internal.base.jedis.CommandEdit;
import io.github.jedisfailover.internal.base.jedis.Resp2Replies;
import io.github.jedisfailover.internal.base.jedis.SpringCalls;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.util.IOUtils;

/**
 * A Spring Data connection over the failover client. It has something to close only after a
 * pipeline, a transaction or {@code WATCH}. Spring Data would find that out through an exception
 * with a stack trace, after nearly every template call.
 *
 * <p>The client may use RESP3. Jedis decodes typed replies for either protocol. This class converts
 * raw replies to their RESP2 form, which Spring Data and its users expect.
 */
@NullMarked
final class FailoverConnection extends CorrectedConnection {
  private static final Logger log = LoggerFactory.getLogger(FailoverConnection.class);

  private boolean needsClosing;
  private boolean closed;
  private @Nullable CommandEdit edit;

  FailoverConnection(UnifiedJedis client, Translation translation) {
    super(client, translation);
  }

  @Override
  public void watch(byte[]... keys) {
    needsClosing = true;
    super.watch(keys);
  }

  @Override
  public void multi() {
    needsClosing = true;
    SpringCalls.MULTI.marked(
        () -> {
          super.multi();
          return null;
        });
  }

  @Override
  public void openPipeline() {
    needsClosing = true;
    super.openPipeline();
  }

  @Override
  protected void doClose() {
    closed = true;
    if (!needsClosing) {
      return;
    }
    try {
      super.doClose();
    } catch (RuntimeException e) { // Only the pipeline throws, and a template ignores that.
      log.warn(
          "A connection was closed with an open pipeline, whose commands may not have been applied ({}). To handle such failures, call closePipeline() first",
          e.toString());
      // Spring Data has skipped the connection that WATCH holds.
      IOUtils.closeQuietly(getTransaction());
      throw e;
    }
  }

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public @Nullable Object execute(String command, byte[]... args) {
    // The reply is null in a pipeline or transaction.
    Object reply =
        SpringCalls.STREAM.marked(
            () ->
                isBatching()
                    ? edited(Resp2Replies::of, () -> super.execute(command, args))
                    : super.execute(command, args));
    return Resp2Replies.of(command.getBytes(StandardCharsets.UTF_8), reply);
  }

  /** After {@code WATCH}, Spring Data sends each command through the transaction. */
  @Override
  boolean isBatching() {
    return isPipelined() || getTransaction() != null;
  }

  @Override
  void edit(@Nullable CommandEdit next) {
    edit = CommandBuilders.areAccessible() ? next : null;
  }

  @Override
  public UnifiedJedis getJedis() {
    UnifiedJedis client = super.getJedis();
    return edit == null || isBatching() ? client : new EditedClient(client, edit);
  }

  @Override
  public AbstractPipeline getRequiredPipeline() {
    AbstractPipeline pipeline = super.getRequiredPipeline();
    return edit == null ? pipeline : new EditedPipeline(pipeline, edit);
  }

  @Override
  public AbstractTransaction getRequiredTransaction() {
    AbstractTransaction transaction = super.getRequiredTransaction();
    return edit == null ? transaction : new EditedTransaction(transaction, edit);
  }
}
