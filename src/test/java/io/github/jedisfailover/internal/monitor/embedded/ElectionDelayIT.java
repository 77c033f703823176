package io.github.jedisfailover.internal.monitor.embedded;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ElectionDelayIT {
  @Test
  void nodeElectionMeasuresTheDelayOfItsLoop() {
    AtomicBoolean measured = new AtomicBoolean();
    FailoverMetrics metrics =
        new FailoverMetrics() {
          @Override
          public void monitorDelay(long millis) {
            measured.set(true);
          }
        };
    try (RedisServers servers = RedisServers.open();
        RedisFailoverClient client =
            RedisFailoverClient.builder()
                .nodes(servers.group(2).addresses())
                .startTimeout(Waits.DEFAULT)
                .metrics(metrics)
                .build()) {
      client.set("order", "paid");
      measured.set(false);
      await().untilTrue(measured);
    }
  }
}
