package io.github.jedisfailover.internal.client.pool.multiplex;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.Waits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

/** The caller of an answered call has no timer, so its wake-up must not depend on free memory. */
class FullHeapWakeUpTest {
  private static final class FailingQueue extends ConcurrentLinkedQueue<SharedCall> {
    private static final long serialVersionUID = 1L;

    @Override
    public boolean add(SharedCall call) {
      throw new OutOfMemoryError("injected");
    }
  }

  @Test
  void aCallerThatCannotBeQueuedIsWokenAtOnce() throws Exception {
    CompletableFuture<SharedCall> created = new CompletableFuture<>();
    Thread caller = new Thread(() -> awaitReply(created));
    caller.setDaemon(true);
    caller.start();
    SharedCall call = Waits.resultOf(created);
    await().until(() -> caller.getState() == Thread.State.WAITING);
    call.change(SharedCall.State.QUEUED, SharedCall.State.ANSWERED);

    assertThatCode(() -> new ResumingCallers(new FailingQueue()).add(call))
        .doesNotThrowAnyException();

    await().until(() -> !caller.isAlive());
  }

  private static void awaitReply(CompletableFuture<SharedCall> created) {
    SharedCall call = new SharedCall(new CommandArguments(Protocol.Command.PING), 14, false, 0);
    call.parked = true;
    created.complete(call);
    while (call.isOpen()) {
      LockSupport.park();
    }
  }
}
