package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.testsupport.Markers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** ACL rules and key filters depend on the name of the marker key. */
@NeedsRedis7("PEXPIRETIME")
class ReleasedMarkerKeyIT {
  @Test
  void theNameIsTheDefaultPrefixAndSixteenHexDigits() {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisFailoverClient client = stage.client(Map.of("retryWrites", true));
      stage.awaitHealthy(client);

      List<?> keys =
          await()
              .until(
                  () -> {
                    client.del("absent");
                    return Markers.in(Markers.DATABASE, stage.group().master(), "*");
                  },
                  found -> !found.isEmpty());

      assertThat(keys).singleElement().asString().matches("jedis-failover-sent-[0-9a-f]{16}");
    }
  }
}
