package io.github.jedisfailover.internal.base.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedThreadTest {
  private static final int ROOM = 10_000;

  private final List<Long> dropped = new CopyOnWriteArrayList<>();
  private final SharedThread shared = new SharedThread("test", true, dropped::add);
  private final CountDownLatch begun = new CountDownLatch(1);
  private final CountDownLatch letGo = new CountDownLatch(1);

  private void hang() {
    begun.countDown();
    try {
      letGo.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void runsTasksInOrderAndReportsHowManyWereDropped() throws InterruptedException {
    List<Integer> done = new CopyOnWriteArrayList<>();
    shared.enter();
    shared.later(this::hang);
    begun.await();
    for (int i = 0; i < ROOM + 7; i++) {
      int number = i;
      shared.later(() -> done.add(number));
    }
    assertThat(done).isEmpty();

    letGo.countDown();
    await().until(() -> !dropped.isEmpty());
    assertThat(done).isEqualTo(IntStream.range(0, ROOM).boxed().toList());
    assertThat(dropped).containsExactly(7L);
    shared.leave();
  }

  @Test
  void theThreadRunsUntilItsLastUserLeaves() {
    List<Thread> threads = new CopyOnWriteArrayList<>();
    Runnable work = () -> threads.add(Thread.currentThread());
    shared.later(work);
    assertThat(threads).containsExactly(Thread.currentThread());

    shared.enter();
    shared.enter();
    shared.leave();
    shared.later(work);
    shared.leave();
    assertThat(threads).as("what was left is done").hasSize(2);
    assertThat(threads.get(1)).isNotEqualTo(Thread.currentThread());
    await().until(() -> !threads.get(1).isAlive());
  }
}
