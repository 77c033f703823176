package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.FreePorts;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

/** Callers sleep while the master refuses connections, and one thread connects for all of them. */
class RefusingMasterIT {
  /** No backoff ends before the call does. */
  private static final Map<String, String> NO_RETRY_IN_TIME =
      Map.of("retry.initialBackoff", "10s", "retry.maxBackoff", "10s", "callTimeout", "4900ms");

  private final FaultStage stage = new FaultStage();
  private final Jedis operator = new Jedis(stage.master.address().host(), stage.master.port());
  private final AtomicInteger attempts = new AtomicInteger();

  /** Counts the callers' attempts to connect, including those that share a refusal. */
  private final JedisClientConfig counting =
      DefaultJedisClientConfig.builder()
          .from(FaultStage.CONNECTIONS)
          .hostAndPortMapper(
              node -> {
                attempts.addAndGet(Thread.currentThread().getName().startsWith("caller") ? 1 : 0);
                return node;
              })
          .build();

  @AfterEach
  void close() {
    operator.close();
    stage.close();
  }

  private void refuseNewConnections() {
    operator.configSet("port", "" + new FreePorts().any(stage.master.address().host()));
  }

  private void refuseAndCloseConnections() {
    refuseNewConnections();
    operator.clientKill(
        new ClientKillParams().type(ClientType.NORMAL).skipMe(ClientKillParams.SkipMe.YES));
  }

  private void acceptConnections() {
    operator.configSet("port", "" + stage.master.port());
  }

  @ParameterizedTest
  @EnumSource
  void aCallUsesUpItsAttemptsWithoutMakingThem(CallKind kind) throws Exception {
    Map<String, String> settings =
        Map.of("retry.maxAttempts", "40", "retry.initialBackoff", "4ms", "retry.maxBackoff", "4ms");
    try (CallKind.Client client = kind.open(stage, counting, settings)) {
      refuseAndCloseConnections();

      Future<Long> call = stage.callers.submit(client.call()::getAsLong);

      assertThatThrownBy(() -> Waits.resultOf(call))
          .cause()
          .isInstanceOf(MasterUnavailableException.class)
          .hasMessageContaining("40 attempts")
          .rootCause()
          .satisfies(
              root ->
                  assertThat(root.getSuppressed())
                      .hasOnlyElementsOfType(ConnectException.class)
                      .isNotEmpty());
      assertThat(attempts).as("the first attempt and the last one").hasValue(2);
    }
  }

  @ParameterizedTest
  @EnumSource
  void anAcceptedConnectionWakesTheCallers(CallKind kind) throws Exception {
    try (CallKind.Client client = kind.open(stage, counting, NO_RETRY_IN_TIME)) {
      refuseAndCloseConnections();
      Future<Long> call = stage.callers.submit(client.call()::getAsLong);
      stage.callers.stayBlocked(call);

      acceptConnections();

      assertThat(Waits.resultOf(call)).isOne();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"COMMAND", "POOL_OBJECT"})
  void aNewTopologyWakesTheCallers(CallKind kind) throws Exception {
    try (CallKind.Client client = kind.open(stage, counting, NO_RETRY_IN_TIME)) {
      refuseAndCloseConnections();
      Future<Long> call = stage.callers.submit(client.call()::getAsLong);
      stage.callers.stayBlocked(call);

      stage.switchToOne();

      assertThat(Waits.resultOf(call)).isOne();
    }
  }

  @Test
  void theSourceKeepsGettingReportsWhileTheCallersSleep() {
    try (CallKind.Client client = CallKind.COMMAND.open(stage, counting, NO_RETRY_IN_TIME)) {
      refuseAndCloseConnections();

      stage.callers.submit(client.call()::getAsLong);

      await().until(() -> stage.source.hints.size() >= 3);
      assertThat(attempts).hasValue(1);
    }
  }

  @Test
  void aSleepingCallerGetsAConnectionThatIsStillOpen() throws Exception {
    try (RedisFailoverClient redis = stage.client(b -> b.settings(NO_RETRY_IN_TIME))) {
      AbstractTransaction holder = FaultStage.holdConnection(redis);
      refuseNewConnections();
      Future<Long> call = stage.callers.submit(() -> redis.incr("n"));
      stage.callers.stayBlocked(call);

      holder.close();

      assertThat(Waits.resultOf(call)).isOne();
    }
  }

  @Test
  void anAttemptThatTheReturnBringsForwardIsFree() throws Exception {
    Map<String, String> settings =
        Map.of("retry.maxAttempts", "2", "retry.initialBackoff", "10s", "retry.maxBackoff", "10s");
    try (RedisFailoverClient redis = stage.client(b -> b.settings(settings))) {
      operator.configSet("min-replicas-to-write", "9");
      refuseAndCloseConnections();
      Future<Long> call = stage.callers.submit(() -> redis.incr("n"));
      stage.callers.stayBlocked(call);

      acceptConnections();
      await().until(() -> stage.master.info("errorstats").containsKey("errorstat_NOREPLICAS"));
      stage.switchToOne();

      assertThat(Waits.resultOf(call)).isOne();
    }
  }

  @Test
  void aDurableWriteDoesNotPollItsLease() throws Exception {
    AtomicInteger polls = new AtomicInteger();
    stage.source.lease =
        () -> {
          polls.addAndGet(Thread.currentThread().getName().startsWith("caller") ? 1 : 0);
          return 0;
        };
    Map<String, String> settings = Map.of("durability", "fenced", "callTimeout", "900ms");
    try (RedisFailoverClient redis = stage.client(b -> b.settings(settings))) {
      refuseAndCloseConnections();
      stage.source.say(
          List.of(new NodeView(stage.master.address(), NodeRole.MASTER, false, true, false)));
      assertThatThrownBy(() -> redis.incr("n")).isInstanceOf(MasterUnavailableException.class);
      await()
          .untilAsserted(
              () -> {
                polls.set(0);
                Future<Long> call = stage.callers.submit(() -> redis.incr("n"));
                assertThatThrownBy(() -> Waits.resultOf(call))
                    .hasCauseInstanceOf(MasterUnavailableException.class);
                assertThat(polls).hasValueBetween(1, 2);
              });
    }
  }
}
