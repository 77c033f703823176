package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;

/** The bundled Redis 6.2 can replicate a script that writes and then fails. */
@Tag("client")
class HarmlessErrorsIT {
  private final AvoidanceStage stage = new AvoidanceStage(RedisServers.carried());

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void aScriptThatAlsoFailsAtTheMasterIsHarmlessUnderEveryLeader() {
    RedisGroup group = stage.group("--rename-command", "FLUSHDB", "", "--replica-priority", "200");
    RedisNode master = group.master();
    RedisNode intact = group.nodes().get(1);
    master.command("CONFIG", "SET", "lua-replicate-commands", "no");
    stage.start(ElectionMode.NODES, group, 2);
    RedisFailoverClient leader = stage.clients.get(0);
    RedisFailoverClient successor = stage.electing("successor", Map.of(), group.addresses());
    assertThatThrownBy(
            () -> leader.eval("redis.call('incr', 'n') return redis.error_reply('LIMIT')"))
        .hasMessageContaining("LIMIT");
    leader.flushDB();

    awaitJudgedErrors(intact, 1);
    stage.awaitFault(group.nodes().get(2).address(), "rejected a replicated command");
    assertThat(AvoidanceStage.share(leader, intact.address())).isPositive();
    assertThat(leader.health().reasons()).hasSize(1);

    master.kill();
    leader.close();
    await().ignoreExceptions().until(() -> "OK".equals(successor.set("after", "failover")));
    assertThat(intact.info("replication")).containsEntry("role", "master");
    await()
        .during(Duration.ofSeconds(3))
        .untilAsserted(
            () ->
                assertThat(successor.health().reasons())
                    .noneMatch(reason -> reason.startsWith("Master " + intact.address())));
  }

  @Test
  void theNextLeaderFindsAnErrorThatItsPredecessorCouldNotSee() {
    RedisGroup group = stage.group("--rename-command", "FLUSHDB", "");
    RedisNode diverged = group.nodes().get(2);
    stage.start(ElectionMode.NODES, group, 2);
    RedisFailoverClient leader = stage.clients.get(0);
    stage.electing("successor", Map.of(), group.addresses());
    awaitJudgedErrors(diverged, 0);

    leader.set("page", "old"); // Redis 6.2 does not replicate the flush of an empty database.
    diverged.command("ACL", "SETUSER", "default", "-info");
    leader.flushDB();
    group.master().command("SET", "after", "flush");
    await().until(() -> diverged.command("GET", "after") != null);
    stage.clients.remove(leader);
    leader.close();
    diverged.command("ACL", "SETUSER", "default", "+info");

    stage.awaitFault(diverged.address(), "rejected a replicated command");
  }

  /** Returns when a heartbeat shows that the leader has judged this many errors of the replica. */
  private static void awaitJudgedErrors(RedisNode replica, long errors) {
    try (Jedis direct = new Jedis(replica.address().host(), replica.address().port())) {
      direct.subscribe(
          new JedisPubSub() {
            @Override
            public void onMessage(String channel, String message) {
              Heartbeat.parse(message)
                  .map(heartbeat -> heartbeat.judgedErrors().get(replica.address()))
                  .filter(judged -> judged.counts().replicated() == errors)
                  .ifPresent(judged -> unsubscribe());
            }
          },
          ElectionChannels.HEARTBEAT);
    }
  }
}
