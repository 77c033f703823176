package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import org.junit.jupiter.api.Test;

/** The server closes idle connections ({@code timeout}), as firewalls also do. */
class IdleServersIT {
  @Test
  void writesSucceedAfterTheServerClosesIdleConnections() {
    try (ReplicatedRedis redis =
            ReplicatedRedis.builder().replicas(0).serverArguments("--timeout", "1").start();
        RedisFailoverClient client = redis.clientBuilder().clientName("shop").build()) {
      for (int i = 1; i <= 5; i++) {
        assertThat(client.incr("visits")).isEqualTo(i);
        await().until(() -> connections(redis.master()) == 0);
      }
    }
  }

  private static long connections(RedisNode node) {
    return ("" + node.command("CLIENT", "LIST", "TYPE", "normal"))
        .lines()
        .filter(line -> line.contains(" cmd=incr "))
        .count();
  }
}
