package io.github.jedisfailover.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** The test bench itself: a fault that does nothing would make every other test pass. */
class RedisServersIT {
  @Test
  void aGroupIsInSyncAndSurvivesItsFaults() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      RedisNode master = group.master();
      assertThat(group.replicas()).hasSize(2);

      master.command("SET", "k", "v");
      group.awaitReplicated();
      assertThat(group.replicas().get(0).command("GET", "k")).isEqualTo("v");

      master.freeze();
      assertThatThrownBy(() -> master.command("PING")).isInstanceOf(JedisConnectionException.class);
      master.thaw();
      assertThat(master.command("PING")).isEqualTo("PONG");

      master.kill();
      assertThat(master.isAlive()).isFalse();
      assertThat(servers.alive()).hasSize(2);
      master.start();
      assertThat(master.role()).isEqualTo("master");
    }
  }

  @Test
  void aNodeIsSlowAsSoonAsThatIsSaid() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start();
      Duration waited = Duration.ZERO;
      for (int i = 0; i < 10; i++) {
        node.slow(Duration.ofMillis(100));
        long begin = System.nanoTime();
        node.command("PING");
        waited = waited.plusNanos(System.nanoTime() - begin);
        node.slow(Duration.ZERO);
      }
      assertThat(waited).isGreaterThan(Duration.ofMillis(300));
    }
  }

  @Test
  void slowNamesTheCauseIfTheNodeRejectsDebug() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start();
      node.command("ACL", "SETUSER", "default", "-debug");
      assertThatThrownBy(() -> node.slow(Duration.ofMillis(1)))
          .isInstanceOf(IllegalStateException.class)
          .cause()
          .hasMessageContaining("NOPERM");
    }
  }

  @Test
  void nothingIsLeftAfterClose() {
    RedisServers servers = RedisServers.open();
    RedisNode node = servers.start();
    node.freeze();
    servers.close();
    assertThat(node.isAlive()).isFalse();
    assertThat(FreePorts.isFree(RedisServers.LOOPBACK, node.port())).isTrue();
  }

  @Test
  void aServerOnTheSamePortIsNotTakenForTheNewOne() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode other = servers.start();
      assertThatThrownBy(() -> servers.start(other.address()))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("Address already in use");
      assertThat(other.isAlive()).isTrue();
    }
  }

  @Test
  void anInterruptedTestLeavesNothingEither() {
    RedisServers servers = RedisServers.open();
    RedisNode node = servers.start();
    Path directory = servers.scratch("any").getParent();
    Thread.currentThread().interrupt();
    try {
      servers.close();
    } finally {
      assertThat(Thread.interrupted()).as("still interrupted").isTrue();
    }
    assertThat(node.isAlive()).isFalse();
    assertThat(directory).doesNotExist();
  }
}
