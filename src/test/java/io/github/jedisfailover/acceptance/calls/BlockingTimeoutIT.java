package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.RedisServers;
import java.net.SocketTimeoutException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The matrix runs this test on each Jedis version, which read the setting in different places. */
class BlockingTimeoutIT {
  @Test
  void blockingSocketTimeoutEndsABlockingCommand() {
    try (RedisServers servers = RedisServers.open();
        RedisFailoverClient client =
            RedisFailoverClient.builder()
                .nodes(servers.start().address())
                .staticNodes()
                .settings(Map.of("blockingSocketTimeout", "200ms"))
                .build()) {
      assertThatThrownBy(() -> client.blpop(30, "jobs"))
          .isInstanceOf(OutcomeUnknownException.class)
          .hasRootCauseInstanceOf(SocketTimeoutException.class);
      assertThat(client.ping()).isEqualTo("PONG");
    }
  }
}
