package io.github.jedisfailover.acceptance.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A master without persistence crashes under load, and its supervisor restarts it at once, empty.
 * Callers reconnect before any monitor checks it. Every write acknowledged after the crash must
 * survive. It goes either to the promoted replica, or to the new process after the check for data
 * loss.
 */
class EmptiedMasterIT {
  private static final int WRITERS = 4; // Each client has this many writers.

  static Stream<Named<Supplier<RedisServers>>> releases() {
    return Stream.of(
        Named.of("installed", RedisServers::open), Named.of("carried", RedisServers::carried));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void noWriteAcknowledgedAfterAnEmptyRestartIsLost(Supplier<RedisServers> release) {
    try (RedisServers servers = release.get()) {
      RedisGroup group = servers.group(2);
      try (LocalMonitors monitors = LocalMonitors.start(servers, group, Duration.ofSeconds(1))) {
        Readiness.await(group, monitors);
        try (RedisFailoverClient voter = client(group).monitor(monitors.first()).build();
            RedisFailoverClient observer = client(group).monitor(monitors.observer()).build()) {
          writeThroughARestart(group, monitors, voter, observer);
        }
      }
    }
  }

  private static RedisFailoverClient.Builder client(RedisGroup group) {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .nodes(group.addresses())
        .callTimeout(Duration.ofSeconds(30));
  }

  private static void writeThroughARestart(
      RedisGroup group, LocalMonitors monitors, RedisFailoverClient... clients) {
    for (int i = 0; i < 1_000; i++) {
      clients[0].set("old:" + i, "x");
    }
    group.awaitReplicated();

    AtomicLong death = new AtomicLong(Long.MAX_VALUE);
    Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    Workload writes =
        Workload.start(
            "set",
            WRITERS * clients.length,
            (thread, turn) -> {
              String key = "new:" + thread + ":" + turn;
              long begun = System.nanoTime();
              clients[thread % clients.length].set(key, "x");
              if (begun > death.get()) {
                acknowledged.add(key);
              }
            });
    try (writes) {
      writes.awaitMore(200);
      RedisNode master = group.master();
      master.kill();
      death.set(System.nanoTime());
      master.start("--repl-diskless-sync", "yes", "--repl-diskless-sync-delay", "5");
      writes.awaitMore(1_000);
    }
    assertThat(writes.failures()).isEmpty();
    RedisNode master = group.awaitMasterOtherThan(null); // This waits for a single master.
    group.awaitInSync(master);
    monitors.awaitAgreement(group, master);
    assertThat(acknowledged).hasSizeGreaterThan(500);
    assertThat(acknowledged.stream().filter(key -> !master.command("EXISTS", key).equals(1L)))
        .as("lost")
        .isEmpty();
  }
}
