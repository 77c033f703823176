package io.github.jedisfailover.acceptance.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;

/** The master restarts at once as a new process, which has not been checked for data loss yet. */
class RestartedMasterIT {
  private final FaultStage stage = new FaultStage();

  @BeforeEach
  void acceptTheInitialProcess() {
    stage.source.judge(processOf(stage.master));
  }

  @AfterEach
  void close() {
    stage.close();
  }

  private static MasterProcess processOf(RedisNode node) {
    return MasterProcess.of(node.info("server").get("run_id"));
  }

  static Stream<Named<Consumer<RedisFailoverClient>>> doors() {
    return Stream.of(
        Named.of("client", redis -> redis.append("k", "v")),
        Named.of("view", redis -> redis.reading(ReadFrom.REPLICA_PREFERRED).append("k", "v")),
        Named.of("pipeline", RestartedMasterIT::inPipeline),
        Named.of("transaction", RestartedMasterIT::inTransaction));
  }

  private static void inPipeline(RedisFailoverClient redis) {
    try (FailoverPipeline pipeline = redis.pipelined()) {
      pipeline.append("k", "v");
    }
  }

  private static void inTransaction(RedisFailoverClient redis) {
    try (AbstractTransaction transaction = redis.transaction(true)) {
      transaction.append("k", "v");
      transaction.exec();
    }
  }

  @ParameterizedTest
  @MethodSource("doors")
  void aWriteBlocksUntilTheRestartedMasterIsAccepted(Consumer<RedisFailoverClient> write)
      throws Exception {
    try (RedisFailoverClient redis = stage.client()) {
      FaultStage.warmUp(redis, 2);
      stage.master.empty();
      Future<?> waiting = stage.callers.submit(() -> write.accept(redis));
      stage.callers.stayBlocked(waiting);
      assertThat(stage.master.calls("set") + stage.master.calls("append")).isZero();
      stage.source.judge(processOf(stage.master));
      Waits.resultOf(waiting);
      assertThat(stage.master.command("GET", "k")).isEqualTo("v");
      assertThat(stage.master.calls("append")).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @MethodSource("doors")
  void aBlockedWriteGoesToThePromotedReplica(Consumer<RedisFailoverClient> write) throws Exception {
    try (RedisFailoverClient redis = stage.client()) {
      FaultStage.warmUp(redis, 2);
      stage.master.empty();
      Future<?> waiting = stage.callers.submit(() -> write.accept(redis));
      stage.callers.stayBlocked(waiting);
      stage.source.judge(MasterProcess.HELD);
      stage.callers.stayBlocked(waiting);
      stage.source.process = processOf(stage.one);
      stage.switchToOne();
      Waits.resultOf(waiting);
      assertThat(stage.one.command("GET", "k")).isEqualTo("v");
      assertThat(stage.master.calls("set") + stage.master.calls("append")).isZero();
    }
  }

  @Test
  void aPoolObjectsWriteBlocksUntilTheRestartedMasterIsAccepted() throws Exception {
    try (JedisFailoverPool pool = stage.pool();
        Jedis jedis = pool.getResource()) {
      jedis.del("warm-up");
      stage.master.empty();
      Future<Long> waiting = stage.callers.submit(() -> jedis.append("k", "v"));
      stage.callers.stayBlocked(waiting);
      assertThat(stage.master.calls("append")).isZero();
      stage.source.judge(processOf(stage.master));
      assertThat(Waits.resultOf(waiting)).isOne();
    }
  }

  @Test
  void openConnectionsAreNotUsedWhileNoMasterProcessIsAccepted() throws Exception {
    try (RedisFailoverClient redis = stage.client()) {
      redis.set("k", "old");
      stage.syncReplicas();
      long before = stage.master.calls("set");
      stage.source.judge(MasterProcess.HELD);
      Future<String> write = stage.callers.submit(() -> redis.set("k", "new"));
      stage.callers.stayBlocked(write);
      assertThat(stage.master.calls("set")).isEqualTo(before);
      assertThat(redis.reading(ReadFrom.REPLICA_PREFERRED).get("k")).isEqualTo("old");
      stage.source.judge(processOf(stage.master));
      assertThat(Waits.resultOf(write)).isEqualTo("OK");
    }
  }

  @Test
  void openConnectionsAreNotUsedAfterAnotherProcessIsAcceptedForTheHostName() throws Exception {
    stage.source.say(List.of(NodeView.master(new NodeAddress("localhost", stage.master.port()))));
    try (RedisFailoverClient redis = stage.client()) {
      redis.set("k", "old");

      stage.source.judge(processOf(stage.one));
      Future<String> write = stage.callers.submit(() -> redis.set("k", "new"));

      stage.callers.stayBlocked(write);
      assertThat(stage.master.command("GET", "k")).isEqualTo("old");
      stage.source.judge(processOf(stage.master));
      assertThat(Waits.resultOf(write)).isEqualTo("OK");
    }
  }

  @Test
  void aTimedOutCallReportsTheUncheckedRestart() {
    try (RedisFailoverClient redis = stage.client(b -> b.callTimeout(Duration.ofMillis(300)))) {
      stage.master.empty();
      assertThatThrownBy(() -> redis.set("k", "v"))
          .isInstanceOf(MasterUnavailableException.class)
          .hasMessageContaining("" + stage.master.address())
          .hasRootCauseMessage(
              "The master has restarted, and the monitors have not checked it for data loss yet");
      assertThat(stage.master.calls("set")).isZero();
    }
  }

  /** Without {@code INFO}, the client cannot identify the server process. */
  @Test
  void aUserWithoutInfoPermissionSkipsTheProcessCheck() {
    stage.master.command("ACL", "SETUSER", "narrow", "on", ">x", "~*", "&*", "+@all", "-info");
    stage.source.judge(MasterProcess.of("f".repeat(40)));
    try (RedisFailoverClient redis =
        stage.client(
            b ->
                b.clientConfig(
                    DefaultJedisClientConfig.builder().user("narrow").password("x").build()))) {
      assertThat(redis.set("k", "v")).isEqualTo("OK");
    }
  }
}
