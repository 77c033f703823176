package io.github.jedisfailover.acceptance.retries;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.testing.RedisNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A marker key counts as data, so it must not make an emptied master look intact. */
class MarkerElectionIT {
  @AutoClose private final ElectionStage stage = new ElectionStage(2);

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMasterThatRestartsEmptyIsStillReplaced(boolean writesMeanwhile) {
    RedisNode master = stage.group().master();
    RedisFailoverClient client = stage.client();
    stage.awaitHealthy(client);
    client.set("before", "kept");
    stage.group().awaitReplicated();

    master.empty();
    if (writesMeanwhile) {
      assertThat(client.incr("after")).isEqualTo(1);
    }

    RedisNode successor = stage.group().awaitMasterOtherThan(master);
    assertThat(successor.command("GET", "before")).isEqualTo("kept");
    assertThat(client.incr("after")).isEqualTo(writesMeanwhile ? 2 : 1);
  }
}
