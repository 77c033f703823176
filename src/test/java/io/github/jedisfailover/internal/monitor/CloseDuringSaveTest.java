package io.github.jedisfailover.internal.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.MonitorCore;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.store.VoteStore;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A monitor is closed while the first of two saves waits for the disk. */
class CloseDuringSaveTest {
  private static final String ID = "a".repeat(40);
  private static final PersistentState FIRST = new PersistentState(ID, 1, List.of());
  private static final PersistentState SECOND = new PersistentState(ID, 2, List.of());

  private final DaemonThreads threads = new DaemonThreads("closing");
  private final CoreLoop loop =
      new CoreLoop("closing", new SavesTwice(), MonotonicClock.SYSTEM, FailoverMetrics.NONE);
  private final Semaphore disk = new Semaphore(0);
  private final List<CoreAction> sent = new CopyOnWriteArrayList<>();
  private VoteStore store;

  @BeforeEach
  void beginASave(@TempDir Path directory) {
    store = VoteStore.inDirectory(directory);
    loop.start(threads, new SlowDisk());
    await().until(disk::hasQueuedThreads);
  }

  @AfterEach
  void stop() {
    disk.release(2);
    threads.close();
    store.close();
  }

  @ParameterizedTest(name = "the caller is interrupted: {0}")
  @ValueSource(booleans = {false, true})
  void theSaveFinishesAndNoOtherBegins(boolean interrupted) throws Exception {
    CompletableFuture<Boolean> flagAfterClose = new CompletableFuture<>();
    Thread closer =
        new Thread(
            () -> {
              InterruptFlag.restore(interrupted);
              loop.close(Waits.NEVER_EXPIRES.toMillis());
              boolean flag = InterruptFlag.putAside();
              threads.close();
              flagAfterClose.complete(flag);
            });
    closer.start();
    await().until(() -> closer.getState() == Thread.State.TIMED_WAITING);
    disk.release(2);

    assertThat(Waits.resultOf(flagAfterClose)).isEqualTo(interrupted);
    assertThat(store.load().map(PersistentState::currentEpoch)).contains(FIRST.currentEpoch());
    assertThat(sent).as("the vote that was not saved").isEmpty();
  }

  @Test
  void closeReturnsIfTheDiskHangs() throws Exception {
    Waits.resultOf(CompletableFuture.runAsync(() -> loop.close(1)));
    assertThat(disk.hasQueuedThreads()).isTrue();
  }

  private final class SlowDisk implements ActionSink {
    @Override
    public void store(PersistentState state) throws IOException {
      disk.acquireUninterruptibly();
      store.save(state);
    }

    @Override
    public void carryOut(CoreAction action) {
      sent.add(action);
    }
  }

  private static final class SavesTwice implements MonitorCore {
    @Override
    public List<CoreAction> step(CoreInput input, long nowMillis) {
      return input instanceof CoreInput.Tick
          ? List.of(
              new CoreAction.Persist(FIRST),
              new CoreAction.Persist(SECOND),
              new CoreAction.AnswerPeer(1, true, ID, 2))
          : List.of();
    }

    @Override
    public CoreView view(long nowMillis) {
      throw new UnsupportedOperationException("These tests request no view");
    }
  }
}
