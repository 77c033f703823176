package io.github.jedisfailover.internal.base.jedis;

import java.lang.ref.Reference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Holds the parts that the {@link ClientConnection}s of one object share, and resets them after a
 * failure or a close.
 *
 * <p>Any thread may close. If another thread is in a call, the close aborts that call, and its
 * thread completes the close. Jedis sends {@code EXEC} and reads its reply in separate calls, which
 * count as one here.
 */
@NullMarked
final class ConnectionLifecycle {
  final ClientCalls calls;
  final CommandDispatch dispatch;
  final CommandFlow flow;
  final OpenPipeline pipeline = new OpenPipeline();

  private final CallAbort abort = new CallAbort();
  private final ReentrantLock inCall = new ReentrantLock();
  private @Nullable ClientConnection forBatches;
  private @Nullable Holder holder;
  private @Nullable CommandEdit edit;
  private volatile boolean disconnected;
  private volatile boolean discards;
  private boolean closing;

  /** The {@code Jedis} object that has opened pipelines and transactions on this connection. */
  interface Holder {
    /** Completes the responses of the open pipeline. */
    void syncPipeline();

    /** Ends the open transaction and subscription. */
    void closing();
  }

  ConnectionLifecycle(ClientCalls calls) {
    this.calls = calls;
    this.dispatch = new CommandDispatch(calls, abort);
    this.flow = new CommandFlow(calls, dispatch);
  }

  void heldBy(Holder jedis) {
    holder = jedis;
  }

  void edit(@Nullable CommandEdit next) {
    edit = next;
  }

  @Nullable CommandEdit edit() {
    return edit;
  }

  /**
   * Returns the connection for pipelines and transactions. A failure breaks it for good, so that
   * their remaining commands never run. Later ones get a new connection.
   */
  ClientConnection forBatches() {
    ClientConnection current = forBatches;
    if (current == null) {
      current = new ClientConnection(this, true);
      forBatches = current;
    }
    return current;
  }

  void enter() {
    inCall.lock();
  }

  void exit() {
    inCall.unlock();
    if (abort.isRequested() && !inCall.isHeldByCurrentThread() && inCall.tryLock()) {
      if (flow.execReader() == null) {
        closeAndExit();
      } else {
        inCall.unlock();
      }
    }
    Reference.reachabilityFence(this); // The client must not reclaim a connection during a call.
  }

  /** Drops the commands in flight. The state, such as the database, remains. */
  void fail(Throwable cause) {
    flow.forget();
    pipeline.clear();
    ClientConnection broken = forBatches;
    forBatches = null;
    if (broken != null) {
      broken.breakFor(cause);
    }
    dispatch.abandon();
  }

  void discardAtClose() {
    discards = true;
  }

  /** Delivers an open pipeline and ends all state. The next command connects again. */
  void close() {
    if (!inCall.tryLock()) {
      abort.request();
      if (!inCall.tryLock()) {
        return;
      }
    }
    Thread reader = flow.execReader();
    if (reader == null || reader.equals(Thread.currentThread())) {
      closeAndExit();
    } else {
      abort.request();
      inCall.unlock();
    }
  }

  private void closeAndExit() {
    boolean aborted = abort.clear();
    boolean nested = closing;
    closing = true;
    try {
      if (!nested) {
        finish(aborted);
      }
    } finally {
      closing = nested;
      disconnected = true;
      exit();
    }
  }

  private void finish(boolean aborted) {
    Holder jedis = holder;
    boolean inTransaction = flow.isCollecting();
    try {
      if (discards) {
        dispatch.dropConnection();
        fail(new JedisConnectionException("The connection was closed"));
      }
      // Without a timeout, the unread command is a blocking one that its caller is about to await.
      if (pipeline.isDue() && !dispatch.isInfinite()) {
        pipeline.finish(forBatches(), jedis == null ? () -> {} : jedis::syncPipeline);
      }
      if (jedis != null) {
        jedis.closing();
      }
    } finally {
      boolean hadState = dispatch.release();
      if (aborted || inTransaction || hadState || !flow.isIdle()) {
        fail(new JedisConnectionException("The connection was closed"));
      }
    }
  }

  void connect() {
    if (disconnected) {
      disconnected = false;
    }
  }

  boolean isDisconnected() {
    return disconnected;
  }
}
