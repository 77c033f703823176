package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Application code that hangs in the JVM of all monitors does not block a failover. */
class HangingApplicationIT {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final long HANGS_SECONDS = 20;

  private enum Part {
    APPENDER,
    LISTENER,
    METRICS,
    TEST_OF_NODES
  }

  /**
   * The loggers of this library and of Jedis, which logs on the same threads. Jedis' debug output
   * is excluded.
   */
  private static final Map<String, Level> LOGS =
      Map.of("io.github.jedisfailover", Level.DEBUG, "redis.clients", Level.INFO);

  private final Map<String, Optional<Level>> before = new HashMap<>();
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final CountDownLatch letGo = new CountDownLatch(1);
  private final Appender appender = new Appender();
  private volatile Part hanging;
  private volatile boolean inVain;

  private void hangIfSelected(Part part) {
    try {
      if (part == hanging && !letGo.await(HANGS_SECONDS, TimeUnit.SECONDS)) {
        inVain = true;
        letGo.countDown();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private final class Appender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    @Override
    protected void append(ILoggingEvent event) {
      hangIfSelected(Part.APPENDER);
      lines.add(event.getFormattedMessage());
    }
  }

  private final class Listener implements FailoverListener {
    @Override
    public void onMonitorReported(FailoverEvent.MonitorReported event) {
      hangIfSelected(Part.LISTENER);
    }

    @Override
    public void onTopologyChanged(FailoverEvent.TopologyChanged event) {
      hangIfSelected(Part.LISTENER);
    }
  }

  private final class Metrics implements FailoverMetrics {
    @Override
    public void monitorDelay(long millis) {
      hangIfSelected(Part.METRICS);
    }

    @Override
    public void connectionsCut(NodeAddress node, int count) {
      hangIfSelected(Part.METRICS);
    }
  }

  @BeforeEach
  void listen() {
    appender.start();
    LOGS.forEach(
        (name, level) -> {
          Logger log = log(name);
          before.put(name, Optional.ofNullable(log.getLevel()));
          log.addAppender(appender);
          log.setLevel(level);
          log.setAdditive(false);
        });
  }

  @AfterEach
  void stopListening() {
    letGo.countDown();
    before.forEach(
        (name, level) -> {
          Logger log = log(name);
          log.detachAppender(appender);
          log.setLevel(level.orElse(null));
          log.setAdditive(true);
        });
  }

  private static Logger log(String name) {
    return (Logger) LoggerFactory.getLogger(name);
  }

  @ParameterizedTest
  @EnumSource
  void theFirstWriteAfterAKillDoesNotWaitForHangingApplicationCode(Part part) {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      try (LocalMonitors monitors =
              LocalMonitors.builder(servers)
                  .listener(new Listener())
                  .metrics(new Metrics())
                  .start()
                  .watch(LocalMonitors.NAME, group);
          RedisFailoverClient client = client(group, monitors)) {
        RedisNode old = group.master();
        Readiness.await(group, monitors);
        client.set("order", "paid");

        hanging = part;
        old.kill();
        client.set("order", "sent");
        assertThat(inVain).as("the write waited for it").isFalse();

        letGo.countDown();
        assertThat(client.get("order")).isEqualTo("sent");
        await("what had to wait")
            .until(
                () ->
                    lines.stream().anyMatch(l -> l.contains("since " + old + " does not answer")));
        await().untilAsserted(() -> assertThat(monitors.switches()).hasSize(1));
        assertThat(monitors.events()).noneMatch(e -> e.startsWith("+tilt"));
        assertThat(lines)
            .filteredOn(l -> l.matches(".*(\\+odown|\\+switch-master|failover: ).*"))
            .as("in the order in which it happened")
            .first()
            .asString()
            .contains("+odown");
      } finally {
        letGo.countDown(); // This must happen before the servers close.
      }
    }
  }

  private RedisFailoverClient client(RedisGroup group, LocalMonitors monitors) {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .clientName("it")
        .nodes(group.addresses())
        .monitor(monitors.first())
        .listener(new Listener())
        .metrics(new Metrics())
        .callTimeout(LIMIT)
        .readFrom(ReadFrom.MASTER_PREFERRED.near("slow", this::isNear))
        .build();
  }

  private boolean isNear(NodeAddress node) {
    hangIfSelected(Part.TEST_OF_NODES);
    return !node.host().isEmpty();
  }
}
