package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** An announced switchover that never begins delays a call only within its timeout. */
@Tag("alone") // It asserts elapsed time.
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
class HeldCallsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  @AutoClose private final Stage stage = Stage.open(2);

  @AutoClose
  private final RedisFailoverClient client = stage.builder("held").callTimeout(TIMEOUT).build();

  /** Sends each voter the message of a peer that is about to begin a switchover. */
  private void announce() {
    long epoch = stage.monitors().epoch();
    Hello hello =
        new Hello(
            new NodeAddress("127.0.0.1", 1),
            "a".repeat(40),
            epoch,
            LocalMonitors.NAME,
            stage.group().master().address(),
            epoch);
    for (NodeAddress voter : stage.monitors().addresses()) {
      try (Jedis jedis = new Jedis(voter.host(), voter.port())) {
        jedis.publish(HelloCodec.CHANNEL, HelloCodec.encode(hello.asAnnouncement()));
      }
    }
    await()
        .pollInterval(Duration.ofMillis(10))
        .until(
            () ->
                stage.monitors().events().stream()
                        .filter(e -> e.contains("+switchover-announced"))
                        .count()
                    == 3);
  }

  private Duration timeOfWatch(boolean ofPool) {
    long start = System.nanoTime();
    if (ofPool) {
      try (Jedis jedis = client.asPool().getResource()) {
        jedis.watch("key");
      }
    } else {
      try (AbstractTransaction transaction = client.transaction(false)) {
        transaction.watch("key");
      }
    }
    return Duration.ofNanos(System.nanoTime() - start);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWatchContinuesAtTheCurrentMaster(boolean ofPool) {
    announce();

    assertThat(timeOfWatch(ofPool)).isBetween(TIMEOUT.multipliedBy(3).dividedBy(4), TIMEOUT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theWaitCountsTowardsTheDeadline(boolean ofPool) {
    announce();
    stage.group().nodes().forEach(RedisNode::kill);
    long start = System.nanoTime();

    assertThatThrownBy(() -> timeOfWatch(ofPool)).isInstanceOf(JedisConnectionException.class);

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(TIMEOUT.plusSeconds(1));
  }
}
