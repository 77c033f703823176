package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The new master crashes while the former one still waits for its full synchronization. */
class RejoiningIT {
  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();

  @AfterEach
  void close() {
    stage.close();
  }

  /** As with the default {@code callTimeout}, the call has less than twice its wait. */
  @Test
  void aReplicatedWriteWaitsForTheSynchronizationAndSucceeds() {
    RedisFailoverClient client = stage.client(Map.of("callTimeout", "19s"));
    stage.awaitHealthy(client);
    RedisNode first = group.master();
    first.kill();
    RedisNode second = group.awaitMasterOtherThan(first);
    RedisNode third =
        group.nodes().stream().filter(n -> n != first && n != second).findAny().orElseThrow();
    eventually().until(() -> third.isInSyncWith(second.address()));
    assertThat(client.incr("orders")).isOne();
    delaySynchronizations(second);
    delaySynchronizations(third);
    first.start();
    eventually().until(() -> first.isReplicaOf(second.address()));
    eventually()
        .during(Duration.ofSeconds(2))
        .until(() -> client.health().reasons().stream().noneMatch(r -> r.contains("fails now")));

    second.kill();
    eventually().until(() -> first.isReplicaOf(third.address()));
    CompletableFuture<Long> write = CompletableFuture.supplyAsync(() -> client.incr("orders"));

    eventually().during(Duration.ofSeconds(2)).until(() -> !write.isDone());
    assertThat(third.command("GET", "orders")).as("before the write is sent").isEqualTo("1");
    third.command("CONFIG", "SET", "repl-diskless-sync-delay", "0");
    assertThat(write.join()).isEqualTo(2);
  }

  private static void delaySynchronizations(RedisNode node) {
    node.command("CONFIG", "SET", "repl-diskless-sync", "yes");
    node.command("CONFIG", "SET", "repl-diskless-sync-delay", "600");
  }
}
