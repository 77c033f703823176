package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.health.VoterHealth;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** With {@code listen=auto}, each monitor finds its own address, so all share one configuration. */
class IdenticalConfigurationIT {
  @Test
  void threeVotersWithTheSameUriFailOver() throws Exception {
    List<RedisFailoverClient> clients = new ArrayList<>();
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      Path state = servers.scratch("state");
      String uri = uri(servers, group, state);
      for (int i = 0; i < 3; i++) {
        clients.add(RedisFailoverClient.builder().uri(uri).build());
      }
      assertThatThrownBy(() -> RedisFailoverClient.builder().uri(uri).build())
          .as("a fourth one")
          .hasMessageStartingWith(
              "Cannot start the monitor: 'listen' is auto, and all monitors of this host are");
      try (var directories = Files.list(state)) {
        assertThat(directories).as("a memory for each").hasSize(3);
      }
      await("all vote").until(() -> clients.stream().allMatch(IdenticalConfigurationIT::allVote));

      RedisNode old = group.master();
      old.kill();
      group.awaitMasterOtherThan(old);
      assertThat(clients.get(0).set("k", "v")).isEqualTo("OK");
    } finally {
      clients.forEach(RedisFailoverClient::close);
    }
  }

  private static boolean allVote(RedisFailoverClient client) {
    List<VoterHealth> voters = client.health().voters();
    return voters.size() == 3 && voters.stream().allMatch(v -> v.status() == HealthStatus.UP);
  }

  private static String uri(RedisServers servers, RedisGroup group, Path state) {
    String voters =
        IntStream.range(0, 3)
            .mapToObj(i -> "localhost:" + servers.ports().any(RedisServers.LOOPBACK))
            .collect(Collectors.joining(","));
    String nodes =
        Arrays.stream(group.addresses()).map(Object::toString).collect(Collectors.joining(","));
    return "redis+failover://"
        + nodes
        + "/0?downAfter=1s&listen=auto&monitors="
        + voters
        + "&stateDirectory="
        + state;
  }
}
