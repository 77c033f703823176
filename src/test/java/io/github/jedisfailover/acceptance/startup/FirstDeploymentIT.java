package io.github.jedisfailover.acceptance.startup;

import static io.github.jedisfailover.testing.LocalMonitors.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * While monitors are missing, the log and {@code SENTINEL CKQUORUM} report a possible failover only
 * when one would succeed. No missing monitor is marked as down during these tests.
 */
@Tag("client")
class FirstDeploymentIT {
  private static final Duration DOWN_AFTER = Duration.ofMinutes(5);
  private static final String POSSIBLE = "A failover is possible";

  private final LogLines log = LogLines.from(Level.INFO);
  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(2);
  private final FailoverConfig watched =
      FailoverConfig.builder().masterName(NAME).nodes(group.addresses()).build();

  @AfterEach
  void close() {
    servers.close();
    log.close();
  }

  @Test
  void twoOfThreeNewMonitorsFailOverAsSoonAsTheyReportThatTheyCan() {
    try (LocalMonitors monitors =
        LocalMonitors.builder(servers).downAfter(DOWN_AFTER).memory(false).start()) {
      monitors.voters().forEach(LocalVoter::stop);
      LocalVoter first = monitors.voters().get(0);
      LocalVoter second = monitors.voters().get(1);

      first.start();
      assertThat(watchAndCheckQuorum(first)).startsWith("NOQUORUM 1 usable Sentinels");
      await().until(() -> !log.with("no failover possible").isEmpty());
      assertThat(log.with("no failover possible"))
          .anyMatch(line -> line.contains("0 of 3 monitors"));

      second.start();
      assertThat(watchAndCheckQuorum(second)).matches("(NOQUORUM|NOFAILOVER) .*");
      for (LocalVoter monitor : List.of(second, first)) {
        String connected =
            await().until(() -> checkQuorum(monitor), r -> !r.startsWith("NOQUORUM"));
        assertThat(connected).startsWith("NOFAILOVER ");
      }
      assertThat(log.with(POSSIBLE)).isEmpty();

      await().until(() -> checkQuorum(first).startsWith("OK") || !log.with(POSSIBLE).isEmpty());
      assertThat(log.with("This monitor can vote now")).hasSize(2);
      try (RedisFailoverClient client =
          RedisFailoverClient.builder()
              .masterName(NAME)
              .nodes(group.addresses())
              .monitor(first.monitor())
              .build()) {
        group.master().kill();
        await().until(() -> !monitors.switches().isEmpty());
        assertThat(client.set("order", "paid")).isEqualTo("OK");
      }
    }
  }

  @Test
  void monitorsThatRunButDoNotWatchTheGroupDoNotCount() {
    try (LocalMonitors monitors = LocalMonitors.builder(servers).downAfter(DOWN_AFTER).start()) {
      LocalVoter first = monitors.voters().get(0);
      watchAndCheckQuorum(first);

      await().until(() -> !log.with("no failover possible").isEmpty());
      assertThat(checkQuorum(first))
          .startsWith("NOFAILOVER 1 of 3 monitors")
          .contains("masterName");

      monitors.voters().get(1).watch(watched);
      await().until(() -> checkQuorum(first).startsWith("OK"));
    }
  }

  @Test
  void missingMonitorsAreNoQuorumBeforeTheyAreMarkedAsDown() {
    List<NodeAddress> five =
        Stream.generate(
                () ->
                    new NodeAddress(
                        RedisServers.LOOPBACK, servers.ports().any(RedisServers.LOOPBACK)))
            .limit(5)
            .toList();
    try (LocalMonitors monitors =
        LocalMonitors.builder(servers).addresses(five).quorum(1).downAfter(DOWN_AFTER).start()) {
      LocalVoter first = monitors.voters().get(0);
      monitors.voters().forEach(monitor -> monitor.watch(watched));
      await().until(() -> checkQuorum(first).startsWith("OK 5 usable"));

      monitors.voters().subList(2, 5).forEach(LocalVoter::stop);

      // The monitor notices the three exits one by one, and can reply NOFAILOVER in between.
      assertThat(await().until(() -> checkQuorum(first), r -> r.startsWith("NOQUORUM ")))
          .endsWith("majority and authorize a failover");
    }
  }

  /** The monitor's first reply after it has found the master. */
  private String watchAndCheckQuorum(LocalVoter monitor) {
    monitor.watch(watched);
    return await().until(() -> checkQuorum(monitor), r -> !r.startsWith("ERR"));
  }

  private static String checkQuorum(LocalVoter monitor) {
    try {
      return monitor.ask("CKQUORUM", NAME).toString();
    } catch (JedisDataException e) {
      return e.getMessage();
    }
  }
}
