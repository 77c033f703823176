package io.github.jedisfailover.acceptance.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The samples agree on one configuration. {@link KubernetesSampleTest} compares the two container
 * samples.
 */
class RecommendedSettingsTest {
  private static List<String> lines(String file) throws IOException {
    return Files.readAllLines(Path.of("samples", file)).stream()
        .map(line -> line.replaceFirst("\\s*#.*", ""))
        .toList();
  }

  private static List<String> client(String file) throws IOException {
    return lines(file).stream()
        .dropWhile(line -> !line.startsWith(" "))
        .takeWhile(line -> !line.isEmpty())
        .filter(line -> !line.matches(" +(nodes|password|start-timeout):.*"))
        .toList();
  }

  @Test
  void theClientsAgree() throws IOException {
    assertThat(client("spring-boot/src/main/resources/application.yml"))
        .isNotEmpty()
        .isEqualTo(client("compose/app/application.yml"));
  }

  @Test
  void theServersAgree() throws IOException {
    assertThat(lines("compose/redis/redis.conf"))
        .filteredOn(line -> !line.startsWith("replicaof "))
        .isSubsetOf(lines("production/redis.conf"));
  }

  @Test
  void theMonitorAndTheOperatorHaveThePermissionsOfNodeElection() throws IOException {
    assertThat(lines("production/users.acl"))
        .filteredOn(line -> line.contains(ElectionChannels.ACL_RULES))
        .extracting(line -> line.split(" ")[1])
        .containsExactly("monitor", "operator");
  }
}
