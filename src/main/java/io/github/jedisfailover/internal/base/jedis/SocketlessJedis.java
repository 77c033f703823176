package io.github.jedisfailover.internal.base.jedis;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A {@code Jedis} over a {@link ClientConnection}. It tracks its pipeline and transaction itself,
 * because Jedis would refuse all commands after one of them has failed. Not thread-safe, but any
 * thread may close or disconnect it.
 */
@NullMarked
public abstract class SocketlessJedis extends Jedis {
  private final ConnectionLifecycle shared;
  private @Nullable ClientConnection ofBatches;
  private @Nullable Pipeline pipeline;
  private @Nullable Transaction transaction;
  private volatile @Nullable Runnable cancel;

  protected SocketlessJedis(ClientCalls calls) {
    super(new ClientConnection(new ConnectionLifecycle(calls), false));
    shared = ((ClientConnection) connection).shared();
  }

  /** Each pipeline and transaction begins with this call. */
  @Override
  public Connection getConnection() {
    forgetFailed();
    ClientConnection current = shared.forBatches();
    if (ofBatches == null) {
      ofBatches = current;
      shared.heldBy(new Batches());
    }
    return current;
  }

  private void forgetFailed() {
    if (ofBatches != null && ofBatches.hasFailed()) {
      ofBatches = null;
      pipeline = null;
      transaction = null;
    }
  }

  @Override
  public Pipeline pipelined() {
    Pipeline opened = new Pipeline(getConnection());
    pipeline = opened;
    return opened;
  }

  @Override
  public Transaction multi() {
    Transaction opened = new Transaction(getConnection());
    transaction = opened;
    return opened;
  }

  private boolean isInMulti() {
    if (transaction != null && shared.flow.isIdle() && !shared.dispatch.isQueueing()) {
      transaction = null;
    }
    return transaction != null;
  }

  @Override
  protected void checkIsInMultiOrPipeline() {
    forgetFailed();
    if (pipeline != null && pipeline.hasPipelinedResponse()) {
      throw new IllegalStateException(
          "Cannot use Jedis when in Pipeline. Please use Pipeline or reset jedis state.");
    }
    if (isInMulti() || shared.flow.isCollecting()) {
      throw new IllegalStateException(
          "Cannot use Jedis when in Multi. Please use Transaction or reset jedis state.");
    }
  }

  @Override
  public void resetState() {
    forgetFailed();
    closeTransaction();
    syncPipeline();
    if (shared.dispatch.isWatching()) {
      connection.executeCommand(Command.UNWATCH);
    }
  }

  private void closeTransaction() {
    Transaction open = transaction;
    transaction = null;
    if (open != null) {
      open.close();
    }
  }

  private void syncPipeline() {
    forgetFailed();
    if (pipeline != null) {
      pipeline.sync();
    }
  }

  /** Edits the following commands, until this method is called with null. */
  final void editCommands(@Nullable CommandEdit edit) {
    shared.edit(edit);
  }

  /** Makes each later close send nothing, not even an open pipeline. Any thread may call it. */
  protected final void discardAtClose() {
    shared.discardAtClose();
  }

  /** Returns the database that the next command uses. */
  protected final int database() {
    return shared.dispatch.database();
  }

  /** Returns whether a subscription must use this object's own connection. */
  protected final boolean subscriptionNeedsState() {
    return shared.dispatch.affectsSubscriptions();
  }

  /** Runs a subscription, which a close or a disconnect in any thread cancels. */
  protected final void runUntilDisconnected(Runnable subscription, Runnable cancellation) {
    getConnection().connect(); // This also registers the object for the close.
    cancel = cancellation;
    try {
      subscription.run();
    } finally {
      cancel = null;
    }
  }

  private final class Batches implements ConnectionLifecycle.Holder {
    @Override
    public void syncPipeline() {
      SocketlessJedis.this.syncPipeline();
    }

    @Override
    public void closing() {
      Runnable subscription = cancel;
      if (subscription != null) {
        subscription.run();
      }
      forgetFailed();
      try {
        if (isInMulti()) { // Another thread may be decoding the replies of one that has ended.
          closeTransaction();
        }
      } catch (JedisException e) {
        // The transaction has not run, and its connection is closed.
      }
    }
  }
}
