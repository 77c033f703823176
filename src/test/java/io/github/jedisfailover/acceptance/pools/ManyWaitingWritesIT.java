package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.WritePromise;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Many writes that wait for replicas or the master leave the processors to other threads. */
class ManyWaitingWritesIT {
  private static final int CALLERS = 400;

  /** The client aims at 4000. With a check every 10 ms, these callers would wake 40000 times. */
  private static final long MOST_WAKES_PER_SECOND = 8_000;

  @AutoClose private final FaultStage stage = new FaultStage();
  private final SharedCounts counts = new SharedCounts();
  @AutoClose private final RedisFailoverClient redis = stage.client(b -> b.metrics(counts));
  private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();

  @Test
  void sentWritesRarelyWake() throws Exception {
    redis.set("n", "0");
    stage.syncReplicas();
    stage.one.freeze();
    stage.two.freeze();
    List<Future<Long>> writes = startWrites();

    assertRareWakes();
    stage.one.thaw();
    stage.two.thaw();

    assertAllApplied(writes);
  }

  @Test
  void writesAtASilentMasterRarelyWake() throws Exception {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(20))
        .during(Duration.ofSeconds(2))
        .until(() -> counts.shares(() -> redis.set("n", "0")));
    stage.master.freeze();
    List<Future<Long>> writes = startWrites();

    assertRareWakes();
    stage.master.thaw();

    assertAllApplied(writes);
  }

  @Test
  void unsentWritesRarelyWake() throws Exception {
    stage.source.promise = new WritePromise(1, "");
    stage.source.say(stage.master);
    List<Future<Long>> writes = startWrites();

    assertRareWakes();
    assertThat(stage.master.calls("incr")).isZero();
    stage.source.say(stage.master, stage.one, stage.two);

    assertAllApplied(writes);
  }

  private List<Future<Long>> startWrites() {
    List<Future<Long>> writes =
        Stream.generate(() -> stage.callers.submit(this::write)).limit(CALLERS).toList();
    await().until(() -> threads.size() == CALLERS);
    return writes;
  }

  private long write() {
    threads.add(Thread.currentThread());
    return redis.incr("n");
  }

  private void assertRareWakes() {
    long start = System.nanoTime();
    long before = wakes();
    await().until(() -> System.nanoTime() - start > Duration.ofSeconds(1).toNanos());
    long added = wakes() - before;
    long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
    assertThat(added * 1_000 / millis).isLessThan(MOST_WAKES_PER_SECOND);
  }

  private long wakes() {
    long[] ids = threads.stream().mapToLong(Thread::getId).toArray();
    return Stream.of(ManagementFactory.getThreadMXBean().getThreadInfo(ids))
        .mapToLong(ThreadInfo::getWaitedCount)
        .sum();
  }

  private void assertAllApplied(List<Future<Long>> writes) throws Exception {
    for (Future<Long> write : writes) {
      Waits.resultOf(write);
    }
    assertThat(redis.get("n")).isEqualTo("" + CALLERS);
  }
}
