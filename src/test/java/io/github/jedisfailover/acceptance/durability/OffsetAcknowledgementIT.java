package io.github.jedisfailover.acceptance.durability;

import static io.github.jedisfailover.testsupport.Waits.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.args.ListDirection;

/** With the default durability, a write returns once a replica reports the master's offset. */
class OffsetAcknowledgementIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"ALL", "OFF"})
  void aReplicaHasEachWriteThatHasReturned(SharedConnections sharing) {
    stage.source.say(stage.master, stage.one);
    try (RedisFailoverClient redis = stage.client(b -> b.sharedConnections(sharing))) {
      redis.durable().set("n", "0");
      for (int i = 0; i < 200; i++) {
        assertThat(String.valueOf(redis.incr("n"))).isEqualTo(stage.one.command("GET", "n"));
      }
      assertThat(stage.master.calls("wait")).isZero();
    }
  }

  @Test
  void aMessageAndAnEmptyPopDoNotWaitForFrozenReplicas() {
    try (RedisFailoverClient redis = stage.client()) {
      redis.durable().set("k", "v");
      stage.one.freeze();
      stage.two.freeze();

      assertThat(redis.publish("news", "text")).isZero();
      assertThat(redis.lpop("jobs")).isNull();
      assertThat(redis.blpop(0.01, "jobs")).isNull();
    }
  }

  /** The replicas answer the client and report their links as up, but apply nothing. */
  @Test
  @NeedsRedis7("a pause of the replication stream")
  void healthAndTheLogExplainWritesThatNoReplicaReceives() throws Exception {
    List<RedisNode> replicas = List.of(stage.one, stage.two);
    try (RedisFailoverClient redis = stage.client();
        LogLines log = LogLines.from(Level.WARN)) {
      redis.durable().incr("n");
      replicas.forEach(node -> node.command("CLIENT", "PAUSE", "600000", "WRITE"));
      Future<Long> write = stage.callers.submit(() -> redis.incr("n"));
      String cause = stage.one.address() + " lacks the latest writes";

      await().until(() -> !log.with("writes are blocked").isEmpty());
      assertThat(log.with("writes are blocked")).singleElement().asString().contains(cause);
      assertThat(redis.health().status()).isEqualTo(HealthStatus.DOWN);
      assertThat(redis.health().reasons()).anyMatch(reason -> reason.contains(cause));

      replicas.forEach(node -> node.command("CLIENT", "UNPAUSE"));
      assertThat(resultOf(write)).isEqualTo(2);
      assertThat(redis.health().reasons()).noneMatch(reason -> reason.contains("are blocked"));
    }
  }

  @Test
  void aWriteIsNotSentWhileNoReplicaIsInSync() {
    stage.source.promise = new WritePromise(1, "");
    stage.one.kill();
    stage.two.kill();
    stage.source.say(stage.master);
    try (RedisFailoverClient redis = stage.client(b -> b.copyTimeout(Duration.ofMillis(200)))) {
      assertThatThrownBy(() -> redis.incr("n"))
          .isInstanceOf(MasterUnavailableException.class)
          .hasMessageContaining("0 of the 1 replicas");
      assertThat(stage.master.calls("incr")).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ALL", "OFF"})
  @NeedsRedis7("markers")
  void aWriteThatTheNextMasterLacksIsRetriedOnce(SharedConnections sharing) throws Exception {
    try (RedisFailoverClient redis = stage.client(b -> b.sharedConnections(sharing))) {
      for (int i = 0; i < 20; i++) {
        redis.durable().incr("n");
      }
      stage.syncReplicas();
      stage.one.command("REPLICAOF", "127.0.0.1", "1");
      stage.two.command("REPLICAOF", "127.0.0.1", "1");
      Future<Long> write = stage.callers.submit(() -> redis.incr("n"));
      await().until(() -> "21".equals(stage.master.command("GET", "n")));

      stage.master.kill();
      stage.switchToOne();

      assertThat(resultOf(write)).isEqualTo(21);
      assertThat(stage.two.command("GET", "n")).isEqualTo("21");
    }
  }

  @Test
  void theReplicasOfTheNextMasterAcknowledgeAWriteThatItHas() throws Exception {
    stage.source.promise = new WritePromise(1, "");
    stage.source.say(stage.master, stage.two);
    try (RedisFailoverClient redis = stage.client(b -> b.retryWrites(false))) {
      redis.incr("n");
      stage.two.command("REPLICAOF", "127.0.0.1", "1");
      Future<Long> write = stage.callers.submit(() -> redis.incr("n"));
      await().until(() -> "2".equals(stage.one.command("GET", "n")));

      stage.master.kill();
      stage.switchToOne();

      assertThat(resultOf(write)).isEqualTo(2);
      assertThat(stage.two.command("GET", "n")).isEqualTo("2");
    }
  }

  /** Without a marker, the write does not advance the offset that the replicas have reported. */
  @Test
  void aWriteThatChangesNothingStillNeedsAReplyFromAReplica() {
    stage.master.command("CONFIG", "SET", "repl-ping-replica-period", "3600");
    try (RedisFailoverClient redis = stage.client(b -> b.retryWrites(false))) {
      redis.durable().set("k", "v");
      stage.one.freeze();
      stage.two.freeze();

      assertThatThrownBy(() -> redis.within(Duration.ofMillis(300)).del("token"))
          .isInstanceOf(NotReplicatedException.class);
    }
  }

  /** Such a master draws a new replication ID when its first replica connects. */
  @ParameterizedTest
  @EnumSource(names = {"ALL", "OFF"})
  void theFirstReplicaOfAMasterAcknowledgesEarlierWrites(SharedConnections sharing)
      throws Exception {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode fresh = servers.start();
      fresh.command("CONFIG", "SET", "repl-diskless-sync-delay", "0");
      stage.source.say(fresh, stage.one);
      try (RedisFailoverClient redis = stage.client(b -> b.sharedConnections(sharing))) {
        for (int i = 0; i < 20; i++) {
          redis.durable(Durability.ASYNC).incr("n");
        }
        Future<Long> write = stage.callers.submit(() -> redis.durable().incr("n"));
        await().until(() -> "21".equals(fresh.command("GET", "n")));

        stage.one.replicaOf(fresh);

        assertThat(resultOf(write)).isEqualTo(21);
      }
    }
  }

  @Test
  void withoutCopiesAWriteContinuesOnceTheLastReplicaIsMarkedDown() throws Exception {
    stage.source.say(stage.master, stage.one);
    try (RedisFailoverClient redis = stage.client()) {
      redis.durable().incr("n");
      stage.one.freeze();
      Future<Long> write = stage.callers.submit(() -> redis.incr("n"));
      stage.callers.stayBlocked(write);

      stage.source.say(stage.master);

      assertThat(resultOf(write)).isEqualTo(2);
      assertThat(redis.incr("n")).isEqualTo(3);
    }
  }

  @Test
  void aReplicaThatWasNeverReachedDelaysOnlyAnExplicitDurability() {
    stage.one.kill();
    stage.source.say(stage.master, stage.one);
    Duration limit = Duration.ofMillis(300);
    try (RedisFailoverClient redis = stage.client()) {
      assertThat(redis.incr("n")).isOne();
      assertThatThrownBy(() -> redis.durable().within(limit).incr("n"))
          .isInstanceOf(MasterUnavailableException.class)
          .hasMessageContaining(stage.one.address() + " does not respond to this client");

      redis.settings().durability(Durability.REPLICATED);

      assertThatThrownBy(() -> redis.within(limit).incr("n"))
          .isInstanceOf(MasterUnavailableException.class);
      assertThat(stage.master.command("GET", "n")).isEqualTo("1");
    }
  }

  @Test
  void aWriteWithoutAReplicaNeedsTheLease() {
    stage.source.say(stage.master);
    stage.source.leaseNanos = Long.MAX_VALUE / 2;
    try (RedisFailoverClient redis = stage.client()) {
      assertThat(redis.incr("n")).isOne();

      stage.source.leaseNanos = 0;

      assertThatThrownBy(() -> redis.within(Duration.ofMillis(300)).incr("n"))
          .isInstanceOf(MasterUnavailableException.class)
          .hasMessageContaining("may be partitioned");
    }
  }

  @Test
  void aPopThatFindsNothingNeedsNoRunningReplica() {
    stage.source.promise = new WritePromise(1, "");
    stage.source.say(stage.master);
    stage.master.command("RPUSH", "full", "job");
    try (RedisFailoverClient redis = stage.client(b -> b.callTimeout(Duration.ofSeconds(1)))) {
      assertThat(redis.lpop("jobs")).isNull();
      assertThat(redis.lmove("jobs", "full", ListDirection.LEFT, ListDirection.RIGHT)).isNull();
      assertThat(redis.spop("jobs", 2)).isEmpty();
      assertThat(redis.zpopmin("jobs", 2)).isEmpty();
      assertThat(redis.zpopmin("jobs")).isNull();
      assertThat(redis.blpop(1.5, "jobs", "other")).isNull();
      try (Jedis jedis = redis.asPool().getResource()) {
        assertThat(jedis.brpop(0.2, "jobs")).isNull();
      }

      assertThatThrownBy(() -> redis.blpop(5, "jobs", "full"))
          .isInstanceOf(MasterUnavailableException.class);
      assertThat(stage.master.command("LLEN", "full")).isEqualTo(1L);
    }
  }

  @Test
  void withoutTheLeaseAReplicaThatIsMarkedDownMustHaveTheWriteToo() {
    stage.source.say(
        List.of(
            NodeView.master(stage.master.address()),
            NodeView.replica(stage.one.address()),
            new NodeView(stage.two.address(), NodeRole.REPLICA, false, false, false)));
    stage.source.leaseNanos = Long.MAX_VALUE / 2;
    stage.two.promote();
    try (RedisFailoverClient redis = stage.client()) {
      assertThat(redis.durable().incr("n")).isOne();

      stage.source.leaseNanos = 0;

      assertThatThrownBy(() -> redis.within(Duration.ofMillis(300)).incr("n"))
          .isInstanceOf(NotReplicatedException.class);
    }
  }

  @Test
  void aBorrowerWhoLogsInWithoutInfoStillWritesAndStopsNoOtherWrite() {
    stage.source.promise = new WritePromise(1, "");
    stage.master.command("ACL", "SETUSER", "job", "on", ">pw", "~*", "+@all", "-info");
    try (RedisFailoverClient redis = stage.client();
        Jedis jedis = redis.asPool().getResource()) {
      jedis.auth("job", "pw");
      for (int i = 1; i <= 20; i++) {
        assertThat(jedis.incr("own")).isEqualTo(i);
        assertThat(redis.incr("other")).isEqualTo(i);
      }
    }
  }

  @Test
  void aBorrowerCanSendAWriteAndAnOpenTransactionTogether() {
    try (RedisFailoverClient redis = stage.client();
        Jedis jedis = redis.asPool().getResource()) {
      redis.durable().set("n", "0");
      Connection connection = jedis.getConnection();
      connection.sendCommand(Command.INCR, "n");
      connection.sendCommand(Command.MULTI);
      connection.sendCommand(Command.INCR, "n");

      assertThat(connection.getMany(3)).hasSize(3).startsWith(1L);
      assertThat(connection.executeCommand(Command.EXEC)).isEqualTo(List.of(2L));
    }
  }

  @Test
  void writesWaitAgainAfterADeniedOrResetSuppressionOfReplies() {
    try (RedisFailoverClient redis = stage.client(b -> b.copyTimeout(Duration.ofMillis(200)));
        Connection reset = redis.as(RedisClient.class).getPool().getResource();
        Connection denied = redis.as(RedisClient.class).getPool().getResource()) {
      await().ignoreExceptions().until(() -> redis.durable().incr("n") > 0);
      reset.sendCommand(Command.CLIENT, "REPLY", "OFF");
      reset.executeCommand(Command.RESET);
      stage.master.command("ACL", "SETUSER", "default", "-client");
      denied.sendCommand(Command.CLIENT, "REPLY", "OFF");
      assertThatThrownBy(denied::getOne).hasMessageStartingWith("NOPERM");
      stage.one.freeze();
      stage.two.freeze();

      for (Connection connection : List.of(reset, denied)) {
        connection.sendCommand(Command.INCR, "n");
        assertThatThrownBy(connection::getOne).isInstanceOf(NotReplicatedException.class);
      }
    }
  }

  @Test
  void aBorrowerCanSuppressItsReplies() {
    try (RedisFailoverClient redis = stage.client();
        Connection connection = redis.as(RedisClient.class).getPool().getResource()) {
      redis.durable().set("n", "0");
      connection.sendCommand(Command.INCR, "n");
      connection.sendCommand(Command.CLIENT, "REPLY", "OFF");
      connection.sendCommand(Command.INCR, "n");
      connection.sendCommand(Command.CLIENT, "REPLY", "ON");
      connection.sendCommand(Command.CLIENT, "REPLY", "SKIP");
      connection.sendCommand(Command.INCR, "n");
      connection.sendCommand(Command.INCR, "n");

      assertThat(connection.getMany(3)).hasSize(3).startsWith(1L).endsWith(4L);
    }
  }

  @Test
  void healthRecoversAfterTheMasterHasRestartedWithoutABlockedWrite() {
    stage.source.say(stage.master, stage.one);
    try (RedisFailoverClient redis = stage.client(b -> b.retryWrites(false));
        LogLines log = LogLines.from(Level.WARN)) {
      redis.durable().incr("n");
      stage.one.command("REPLICAOF", "127.0.0.1", "1");
      stage.callers.submit(() -> redis.incr("n"));
      await().until(() -> !log.with("writes are blocked").isEmpty());

      stage.master.kill();
      stage.master.start("--repl-diskless-sync-delay", "0");
      stage.one.replicaOf(stage.master);

      await().ignoreExceptions().until(() -> redis.incr("n") > 0);
      assertThat(redis.health().reasons()).noneMatch(reason -> reason.contains("are blocked"));
    }
  }
}
