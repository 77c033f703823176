package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** All replicas have {@code replica-priority 0}. */
class UnpromotableReplicasIT {
  private static final Duration LIMIT = Duration.ofSeconds(18);

  private static void priority(RedisNode replica, int value) {
    replica.command("CONFIG", "SET", "replica-priority", Integer.toString(value));
  }

  private static void awaitReason(RedisFailoverClient client, String... words) {
    await()
        .untilAsserted(
            () ->
                assertThat(client.health().reasons())
                    .anySatisfy(reason -> assertThat(reason).contains(words)));
  }

  @Test
  void healthWarnsInAdvanceAndAReplicaIsPromotedOnceItsPriorityAllowsIt() {
    RedisServers servers = RedisServers.open();
    RedisGroup group = servers.group(2);
    group.replicas().forEach(r -> priority(r, 0));
    try (servers;
        LocalMonitors monitors =
            LocalMonitors.start(servers, group, Duration.ofSeconds(1))
                .awaitAgreement(group, group.master());
        RedisFailoverClient client =
            RedisFailoverClient.builder()
                .masterName(LocalMonitors.NAME)
                .nodes(group.addresses())
                .monitor(monitors.observer())
                .callTimeout(LIMIT) // This is less than twice the failover timeout.
                .build()) {
      awaitReason(client, "No replica may be promoted", "CONFIG SET replica-priority 100");
      RedisNode replica = group.replicas().get(0);
      group.master().kill();
      awaitReason(client, "unless a problem below prevents it");
      await()
          .until(
              () ->
                  monitors.events().stream()
                      .anyMatch(e -> e.startsWith("-failover-abort-no-good-slave")));
      priority(replica, 100);
      assertThat(client.set("order", "sent")).isEqualTo("OK");
      assertThat(replica.role()).isEqualTo("master");
    }
  }
}
