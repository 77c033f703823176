package io.github.jedisfailover.acceptance.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** All monitors start from the same machine image or volume snapshot. */
class CopiedStateIT {
  @Test
  void monitorsThatStartFromCopiedStateGetDistinctIdentities() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      try (LocalMonitors monitors = LocalMonitors.start(servers, group, Stage.DOWN_AFTER)) {
        startFromCopies(servers, group, monitors, List.of());
        assertThat(identities(monitors)).hasSize(3);
        monitors.awaitVotes();
        failOver(group, monitors);
      }
    }
  }

  /**
   * The state comes from a version that did not record its owner, and the monitors have never
   * contacted each other.
   */
  @Test
  void monitorsThatShareAnIdentityAreReportedAndElectOneLeader() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      try (LocalMonitors monitors = LocalMonitors.builder(servers).start()) {
        startFromCopies(servers, group, monitors, List.of("monitor.voter"));
        assertThat(identities(monitors)).hasSize(1);
        try (RedisFailoverClient client =
            RedisFailoverClient.builder()
                .masterName(LocalMonitors.NAME)
                .nodes(group.addresses())
                .monitor(monitors.first())
                .build()) {
          await().until(() -> client.health(), CopiedStateIT::namesTheSharedIdentity);
        }
        failOver(group, monitors);
      }
    }
  }

  private static boolean namesTheSharedIdentity(HealthReport report) {
    return report.reasons().stream().anyMatch(reason -> reason.contains("one identity"));
  }

  private static void startFromCopies(
      RedisServers servers, RedisGroup group, LocalMonitors monitors, List<String> without) {
    List<LocalVoter> voters = monitors.voters();
    voters.forEach(LocalVoter::stop);
    Path image = directory(servers, voters.get(0));
    voters.stream().skip(1).forEach(v -> copy(image, directory(servers, v), without));
    without.forEach(name -> delete(image.resolve(name)));
    voters.forEach(LocalVoter::start);
    monitors.watch(LocalMonitors.NAME, group).awaitAgreement(group, group.master());
  }

  private static Path directory(RedisServers servers, LocalVoter voter) {
    return servers.scratch("voter-" + voter.address().port());
  }

  private static void copy(Path image, Path to, List<String> without) {
    try (var files = Files.list(image)) {
      for (Path file : files.toList()) {
        Path copy = to.resolve(file.getFileName());
        Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        if (without.contains(file.getFileName().toString())) {
          Files.delete(copy);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Set<Object> identities(LocalMonitors monitors) {
    Set<Object> ids = new TreeSet<>();
    monitors.voters().forEach(v -> ids.add(v.ask("MYID")));
    return ids;
  }

  private static void failOver(RedisGroup group, LocalMonitors monitors) {
    RedisNode master = group.master();
    master.kill();
    RedisNode next = group.awaitMasterOtherThan(master);
    monitors.awaitAgreement(group, next);
    assertThat(monitors.voters())
        .as(() -> told(monitors))
        .flatExtracting(LocalVoter::events)
        .filteredOn(event -> event.startsWith("+elected-leader"))
        .hasSize(1);
  }

  private static String told(LocalMonitors monitors) {
    return monitors.voters().stream()
        .map(v -> "\n" + v.address() + " " + String.join("\n  ", v.events()))
        .collect(Collectors.joining());
  }
}
