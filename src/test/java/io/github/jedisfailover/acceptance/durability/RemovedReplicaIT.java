package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.DurableStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.RedisNode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A replica is removed permanently from a group that requires replica acknowledgements. */
class RemovedReplicaIT {
  private static final String WARNING = "is not replaced automatically";

  @Test
  void aFailoverAfterAResetDoesNotWaitForTheRemovedReplica() {
    try (DurableStage stage = new DurableStage(1);
        RedisFailoverClient client = stage.client("shop", Durability.REPLICATED)) {
      stage.awaitWhole();
      RedisNode master = stage.group().master();
      RedisNode stays = stage.group().replicas().get(0);
      RedisNode goes = stage.group().replicas().get(1);
      client.set("order", "17");

      goes.kill();
      await().until(() -> !warnings(client).isEmpty());
      List<String> told = warnings(client);
      stage.monitors().voters().forEach(voter -> voter.ask("RESET", LocalMonitors.NAME));
      await("whichever voter leads next has let go of it")
          .until(() -> stage.monitors().voters().stream().noneMatch(RemovedReplicaIT::warns));
      master.kill();

      await().until(() -> stays.role().equals("master"));
      assertThat(stays.command("GET", "order")).isEqualTo("17");
      assertThat(told).singleElement().asString().contains("" + goes.address(), "SENTINEL RESET");
    }
  }

  private static boolean warns(LocalVoter voter) {
    return voter.ask("MASTER", LocalMonitors.NAME).toString().contains(WARNING);
  }

  private static List<String> warnings(RedisFailoverClient client) {
    return client.health().reasons().stream().filter(r -> r.contains(WARNING)).toList();
  }
}
