package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that problems with the voters are reported while the master is still healthy. */
@Tag("programs")
class VoterWarningsIT {
  private final LogLines lines = LogLines.from(Level.WARN);
  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(1);
  private final LocalMonitors monitors =
      Readiness.await(group, LocalMonitors.start(servers, group, Duration.ofSeconds(1)));

  @AfterEach
  void end() {
    lines.close();
    monitors.close();
    servers.close();
  }

  private RedisFailoverClient client() {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .nodes(group.addresses())
        .monitor(monitors.first())
        .build();
  }

  private void awaitLogLineAndHealthReason(RedisFailoverClient client, String line, String reason) {
    await(line)
        .until(
            () ->
                !lines.with(line).isEmpty()
                    && client.health().reasons().stream().anyMatch(r -> r.contains(reason)));
  }

  @Test
  void logAndHealthReportThatTooFewVotersAreLeft() {
    monitors.awaitAgreement(group, group.master());
    try (RedisFailoverClient client = client()) {
      monitors.voters().subList(1, 3).forEach(LocalVoter::stop);
      awaitLogLineAndHealthReason(
          client,
          "1 of 3 monitors can vote: no failover possible",
          "1 of 3 monitors can vote, and a failover needs 2. No failover is possible");
      assertThat(client.health().isServing()).isTrue();
    }
  }

  @Test
  void logHealthAndDoctorReportDifferingVoterLists() {
    monitors.awaitAgreement(group, group.master());
    try (RedisFailoverClient client = client();
        LocalMonitors others = LocalMonitors.start(servers, group, Duration.ofSeconds(1))) {
      String stranger = others.addresses().get(0).toString();
      awaitLogLineAndHealthReason(
          client,
          stranger + " also votes on this group but is not in this monitor's list",
          "Monitor " + stranger + " is not in this JVM's list of monitors");
      String both = monitors.addresses().get(0) + "," + stranger;
      assertThat(Printed.here("doctor", "-s", both, "--sample=0", "--json").json().toString())
          .contains("monitor-lists-differ");
    }
  }
}
