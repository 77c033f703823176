package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.WritePromise;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

/** Connections that may be dead are checked, because a full server accepts no replacements. */
class DoubtfulConnectionsIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  private RedisFailoverClient client() {
    return stage.client(b -> b.callTimeout(Waits.DEFAULT));
  }

  private void fillMaster() {
    stage.master.command("CONFIG", "SET", "maxclients", "1");
  }

  private void reportMaster(boolean reachable) {
    stage.source.say(
        List.of(
            new NodeView(stage.master.address(), NodeRole.MASTER, reachable, true, false),
            NodeView.replica(stage.one.address()),
            NodeView.replica(stage.two.address())));
  }

  @Test
  void pooledConnectionsOutliveAMonitorThatCannotConnect() {
    try (RedisFailoverClient redis = client()) {
      FaultStage.warmUp(redis, 4);
      fillMaster();
      reportMaster(false);

      FaultStage.warmUp(redis, 4);
      assertThat(redis.incr("n")).isOne();
    }
  }

  @Test
  void pooledConnectionsOutliveOneThatTheServerCloses() {
    try (RedisFailoverClient redis = client()) {
      FaultStage.warmUp(redis, 4);
      List<String> before = FaultStage.warmConnections(stage.master);

      stage.master.command("CONFIG", "SET", "client-query-buffer-limit", "1mb");
      assertThatThrownBy(() -> redis.set("large", "x".repeat(4 << 20)))
          .isInstanceOf(OutcomeUnknownException.class);

      FaultStage.warmUp(redis, 3);
      assertThat(FaultStage.warmConnections(stage.master)).hasSize(3).isSubsetOf(before);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"async", "replicated"})
  void aSharedConnectionOutlivesAMonitorThatCannotConnect(String durability) {
    stage.source.promise = new WritePromise(1, "");
    stage.source.leaseNanos = Waits.NEVER_EXPIRES.toNanos();
    SharedCounts counts = new SharedCounts();
    Map<String, String> settings = Map.of("durability", durability, "copyTimeout", "20s");
    try (RedisFailoverClient redis =
        stage.client(b -> b.settings(settings).callTimeout(Waits.DEFAULT).metrics(counts))) {
      counts.repeatUntilShared(() -> redis.incr("other"));
      fillMaster();

      for (int round = 1; round <= 3; round++) {
        reportMaster(true);
        reportMaster(false);
        assertThat(redis.incr("n")).isEqualTo(round);
        counts.repeatUntilShared(() -> redis.incr("other"));
      }
    }
  }

  @Test
  void aFailedCheckDiscardsTheOtherConnectionsUnchecked() {
    try (RedisFailoverClient redis = client()) {
      FaultStage.warmUp(redis, 4);
      List<String> before = FaultStage.warmConnections(stage.master);
      // The pool lends the connection first that was returned last.
      stage.master.command(
          "CLIENT",
          "KILL",
          "ID",
          "" + redis.executeCommand(new CommandArguments(Protocol.Command.CLIENT).add("ID")));
      reportMaster(false);

      assertThat(redis.incr("n")).isOne();

      FaultStage.warmUp(redis, 4);
      await()
          .untilAsserted(
              () ->
                  assertThat(FaultStage.warmConnections(stage.master))
                      .doesNotContainAnyElementsOf(before));
    }
  }

  @Test
  void connectionsToAnotherProcessThanTheAcceptedOneAreNotUsed() {
    stage.source.process = MasterProcess.of(stage.master.info("server").get("run_id"));
    try (RedisFailoverClient redis = client()) {
      FaultStage.warmUp(redis, 2);
      stage.source.judge(MasterProcess.of("f".repeat(40)));

      Future<Long> write = stage.callers.submit(() -> redis.incr("n"));

      stage.callers.stayBlocked(write);
      assertThat(stage.master.calls("incr")).isZero();
    }
  }
}
