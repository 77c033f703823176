package io.github.jedisfailover.internal.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.testing.Leaks;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LoopDelays;
import io.github.jedisfailover.testsupport.Seeds;
import io.github.jedisfailover.testsupport.Waits;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A voter at work whose port gets hostile bytes from several connections at once: {@code
 * -Dfuzz.seconds=60 -Dfuzz.first=0 -Dfuzz.clients=4} for a longer or another run. The bound on the
 * loop is for busy machines; the figures are printed.
 */
@Tag("alone") // measures how late the loop is
@Tag("random")
class ListenerFuzzIT {
  private static final long CLIENTS = Seeds.option("fuzz.clients", 1).orElse(4);
  private static final Duration DOWN_AFTER = Duration.ofSeconds(5);
  private static final int LATE_MILLIS = 1_000;
  private static final long HEAP_GROWTH = 64L << 20;

  private final AtomicLong sent = new AtomicLong();

  @Test
  void aVoterUnderFireWorksOnAndIsAsBeforeAfterwards() {
    Seeds.LongRun usual = Seeds.longRun().orElse(new Seeds.LongRun(0, Duration.ofSeconds(5)));
    long first = Seeds.option("fuzz.first", 0).orElse(usual.start());
    long seconds = Seeds.option("fuzz.seconds", 1).orElse(Math.max(1, usual.time().toSeconds()));
    Seeds.runOne(
        first,
        "-Dfuzz.first=" + first + " -Dfuzz.seconds=" + seconds,
        seed -> fuzz(seed, Duration.ofSeconds(seconds)));
  }

  private void fuzz(long first, Duration time) {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      LoopDelays delays = new LoopDelays();
      try (LocalMonitors monitors =
          LocalMonitors.builder(servers)
              .downAfter(DOWN_AFTER)
              .metrics(delays)
              .start()
              .watch(LocalMonitors.NAME, group)) {
        RedisNode master = group.master();
        LocalVoter victim = monitors.voters().get(0);
        Readiness.await(group, monitors);
        measure(delays, Duration.ofSeconds(1));
        report("idle", delays);
        int threads = Leaks.haThreads().size();
        long heap = heap();

        underFire(victim, delays, first, time);

        report(sent + " hostile inputs", delays);
        assertThat(delays.longest()).as("longest delay, ms").isLessThan(LATE_MILLIS);
        Readiness.await(group, monitors);
        assertThat(monitors.events())
            .noneMatch(e -> e.startsWith("+sdown") || e.startsWith("+switch-master"));
        await("threads as before").until(() -> Leaks.haThreads().size() <= threads);

        await("heap as before").until(() -> heap() < heap + HEAP_GROWTH);
        // Monitors that never fail over would pass so far.
        master.kill();
        RedisNode next = group.awaitMasterOtherThan(master);
        monitors.awaitAgreement(group, next);
      }
    }
  }

  private void underFire(LocalVoter victim, LoopDelays delays, long first, Duration time) {
    long until = System.nanoTime() + time.toNanos();
    try (DaemonThreads attackers = new DaemonThreads("attackers")) {
      for (int i = 0; i < CLIENTS; i++) {
        BooleanSupplier goesOn = () -> System.nanoTime() - until < 0;
        int port = victim.address().port();
        attackers.start("attack-" + i, new HostileClient(port, first + i, goesOn, sent));
      }
      measure(delays, time);
    }
  }

  private static void measure(LoopDelays delays, Duration time) {
    long until = System.nanoTime() + time.toNanos();
    delays.reset();
    await().atMost(time.plus(Waits.DEFAULT)).until(() -> System.nanoTime() - until >= 0);
  }

  private static void report(String what, LoopDelays delays) {
    System.out.println("core loop, " + what + ": " + delays);
  }

  private static long heap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
