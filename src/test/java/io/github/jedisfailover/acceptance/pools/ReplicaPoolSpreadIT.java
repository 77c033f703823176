package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** A pool of replicas whose objects are all in steady use. */
class ReplicaPoolSpreadIT {
  private static final int OBJECTS = 8;

  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void anAddedReplicaGetsItsShare() {
    stage.source.say(stage.master, stage.one);
    try (JedisFailoverPool pool = pool()) {
      assertThat(objectsAt(stage.two, pool)).isZero();

      stage.source.say(stage.master, stage.one, stage.two);

      assertThat(objectsAt(stage.two, pool)).isEqualTo(OBJECTS / 2);
    }
  }

  @Test
  void aReplicaThatTheTopologyHasDroppedGetsItsShareAgain() {
    try (JedisFailoverPool pool = pool()) {
      assertThat(objectsAt(stage.two, pool)).isEqualTo(OBJECTS / 2);
      stage.source.say(stage.master, stage.one);
      assertThat(objectsAt(stage.two, pool)).isZero();

      stage.source.say(stage.master, stage.one, stage.two);

      assertThat(objectsAt(stage.two, pool)).isEqualTo(OBJECTS / 2);
    }
  }

  @Test
  void aReplicaWhoseRestartTheTopologyHasMissedGetsItsShareAgain() {
    try (JedisFailoverPool pool = pool()) {
      use(pool);
      stage.two.kill();
      await()
          .ignoreExceptionsInstanceOf(JedisConnectionException.class)
          .until(() -> objectsAt(stage.one, pool) == OBJECTS);

      stage.two.startAsReplicaOf(stage.master);

      await().until(() -> objectsAt(stage.two, pool) == OBJECTS / 2);
    }
  }

  @Test
  @Tag("client")
  void aReplicaThatLimitsItsClientsCausesOneReconnection() {
    try (JedisFailoverPool pool = pool()) {
      int connected = Integer.parseInt(stage.two.info("clients").get("connected_clients"));
      stage.two.command("CONFIG", "SET", "maxclients", Integer.toString(connected + 2));

      await()
          .during(Duration.ofSeconds(18))
          .failFast(() -> pool.getCreatedCount() > 2 * OBJECTS)
          .untilAsserted(() -> use(pool));
    }
  }

  @Test
  void otherChangesOfTheTopologyCauseNoReconnection() {
    try (JedisFailoverPool pool = pool()) {
      use(pool);

      stage.source.say(stage.master, stage.two, stage.one);
      use(pool);
      stage.source.say(null, stage.one, stage.two);
      use(pool);
      stage.source.say(stage.master, stage.one, stage.two);
      use(pool);

      assertThat(pool.getCreatedCount()).isEqualTo(OBJECTS);
    }
  }

  private JedisFailoverPool pool() {
    return stage.pool(b -> b.readFrom(ReadFrom.REPLICA));
  }

  private static long objectsAt(RedisNode node, JedisFailoverPool pool) {
    long before = node.calls("get");
    use(pool);
    return node.calls("get") - before;
  }

  private static void use(JedisFailoverPool pool) {
    List<Jedis> objects = Stream.generate(pool::getResource).limit(OBJECTS).toList();
    try {
      objects.forEach(jedis -> jedis.get("key"));
    } finally {
      objects.forEach(Jedis::close);
    }
  }
}
