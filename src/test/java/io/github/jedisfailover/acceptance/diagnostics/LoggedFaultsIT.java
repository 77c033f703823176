package io.github.jedisfailover.acceptance.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.acceptance.fixture.ThreeApps;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log explains each fault in a few lines, to a reader who does not know the library. */
@Tag("client")
class LoggedFaultsIT {
  private static final int MOST_LINES = 8;
  private static final List<String> APPS = List.of("app-1", "app-2", "app-3");

  private ThreeApps apps;

  @AfterEach
  void close() {
    apps.close();
  }

  private List<String> lines(String app) {
    return apps.log(app).stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  private void awaitLine(String text) {
    awaitLine(APPS, text);
  }

  private void awaitLine(List<String> where, String text) {
    for (String app : where) {
      await(text + " in the log of " + app)
          .until(() -> lines(app).stream().anyMatch(l -> l.contains(text)));
    }
  }

  /** {@code -Dtold=true} shows the lines. */
  private void assertReadable() {
    if (Boolean.getBoolean("told")) {
      APPS.forEach(app -> apps.log(app).stream().map(ThreeApps::text).forEach(System.out::println));
    }
    for (String app : APPS) {
      assertThat(lines(app)).as(app).isNotEmpty().hasSizeLessThanOrEqualTo(MOST_LINES);
      assertThat(apps.log(app)).as("stack traces").allMatch(e -> e.getThrowableProxy() == null);
    }
    assertThat(apps.others()).as("lines of nobody").isEmpty();
  }

  @ParameterizedTest(name = "{0}, frozen: {1}")
  @CsvSource({"VOTERS, false", "VOTERS, true", "NODES, false", "NODES, true"})
  void aFailoverIsSummarizedInOneLine(ElectionMode mode, boolean frozen) {
    apps = new ThreeApps(mode);
    RedisNode old = apps.group().master();
    if (frozen) {
      old.freeze();
    } else {
      old.kill();
    }
    RedisNode master = apps.group().awaitMasterOtherThan(old);
    apps.awaitMore();
    awaitLine("failover: " + master + " is the master now");
    APPS.forEach(app -> assertCompleteSummary(app, old, master, frozen));
    if (frozen) {
      old.thaw();
    } else {
      old.start();
    }
    awaitLine(old + " is back as a replica");
    assertReadable();
  }

  private void assertCompleteSummary(String app, RedisNode old, RedisNode master, boolean frozen) {
    ILoggingEvent summary =
        apps.log(app).stream()
            .filter(e -> e.getFormattedMessage().contains("failover: "))
            .reduce((one, other) -> null)
            .orElseThrow();
    FailoverEvent.WritesResumed resumed =
        apps.resumed().stream()
            .filter(e -> e.client().equals(app) && e.to().equals(master.address()))
            .findFirst()
            .orElseThrow();
    long millis = resumed.gap().toMillis();
    assertThat(summary.getLevel()).isEqualTo(Level.WARN);
    assertThat(summary.getFormattedMessage())
        .contains(master + " is the master now (epoch " + resumed.epoch() + ")")
        .contains("since " + old + " does not answer" + (frozen ? "" : " ("))
        .contains("Writes waited " + millis + " ms")
        .contains("Restart " + old + " if it does not recover");
    assertThat(resumed.gap())
        .as("from the first call that hangs")
        .isGreaterThan(frozen ? silence() : Duration.ZERO);
    assertThat(apps.waited(app)).as("the meter").isEqualTo(resumed.gap());
    assertThat(apps.client(app).dump()).contains("Last write pause\n  " + millis + " ms until");
  }

  /** Returns the shortest possible write gap at a frozen master. */
  private static Duration silence() {
    return Stage.DOWN_AFTER.multipliedBy(9).dividedBy(10);
  }

  @Test
  void theLossAndReturnOfAReplicaAndAVoterAreLogged() {
    apps = new ThreeApps(ElectionMode.VOTERS);
    RedisNode replica = apps.group().replicas().get(0);
    replica.kill();
    awaitLine("replica " + replica + " does not answer");
    replica.startAsReplicaOf(apps.group().master());
    awaitLine(replica + " is back as a replica");
    assertReadable();

    apps.forget();
    apps.stop(2);
    String voter = "Monitor " + apps.voter(2);
    List<String> others = APPS.subList(0, 2);
    awaitLine(others, voter + " does not answer");
    apps.start(2);
    awaitLine(others, voter + " is back");
    awaitLine(List.of("app-3"), "started");
    assertReadable();
  }

  @Test
  void aRollingRestartIsLoggedInAFewLines() {
    apps = new ThreeApps(ElectionMode.VOTERS);
    RedisNode master = apps.group().master();
    for (RedisNode replica : apps.group().replicas()) {
      replica.kill();
      replica.startAsReplicaOf(master);
      apps.group().awaitInSync(master);
      apps.awaitHealthy();
    }
    master.empty(); // A replica is promoted within Redis' default delay of a synchronization.
    awaitLine(master + " is back as a replica");
    apps.awaitHealthy();
    assertReadable();
  }
}
