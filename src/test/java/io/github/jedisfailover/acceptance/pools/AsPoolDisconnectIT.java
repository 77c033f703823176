package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Builder;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisMonitor;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.PipeliningBase;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Another thread stops a worker by disconnecting its object of {@code asPool()}. */
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
class AsPoolDisconnectIT {
  @AutoClose private final FaultStage stage = new FaultStage();

  /** These settings would retry a pop whose connection has broken. */
  @AutoClose
  private final RedisFailoverClient client =
      stage.client(
          builder ->
              builder.settings(Map.of("retry.repeats", "read, blocking-pop", "pool.maxTotal", 1)));

  private final Jedis jedis = client.asPool().getResource();

  static Stream<Named<Consumer<Jedis>>> pops() {
    return Stream.of(
        Named.of("command", worker -> worker.blpop(0, "jobs")),
        Named.of("raw command", worker -> worker.sendCommand(Command.BLPOP, "jobs", "0")),
        Named.of("raw blocking", worker -> worker.sendBlockingCommand(Command.BLPOP, "jobs", "0")),
        Named.of(
            "pipeline",
            worker -> {
              Pipeline pipeline = worker.pipelined();
              pipeline.blpop(0, "jobs");
              pipeline.sync();
            }),
        Named.of(
            "bound",
            worker -> {
              worker.clientSetname("worker");
              worker.blpop(0, "jobs");
            }));
  }

  private void awaitBlocked(int clients) {
    await().until(() -> stage.master.info("clients").get("blocked_clients").equals("" + clients));
  }

  private static void assertAborted(Future<?> call) {
    assertThatThrownBy(() -> Waits.resultOf(call))
        .cause()
        .isExactlyInstanceOf(JedisConnectionException.class);
  }

  @ParameterizedTest
  @MethodSource("pops")
  void aBlockedPopEndsAndTakesNoFurtherElement(Consumer<Jedis> pop) {
    Future<?> call = stage.callers.submit(() -> pop.accept(jedis));
    awaitBlocked(1);
    jedis.disconnect();
    assertAborted(call);
    awaitBlocked(0);
    assertThat(jedis.isConnected()).isFalse();
    assertThat(stage.source.hints).as("the nodes that were suspected").isEmpty();
    client.rpush("jobs", "next");
    assertThat(jedis.blpop(0, "jobs")).containsExactly("jobs", "next");
  }

  @ParameterizedTest(name = "the master is known: {0}")
  @ValueSource(booleans = {true, false})
  void aPopThatWaitsForAMasterEnds(boolean known) {
    stage.master.kill();
    if (!known) {
      stage.source.say(List.of());
    }
    Future<?> call = stage.callers.submit(() -> jedis.blpop(0, "jobs"));
    stage.callers.stayBlocked(call);
    jedis.disconnect();
    assertAborted(call);
  }

  @Test
  void aPopThatWaitsForAConnectionEndsAndLeavesItsHolderAlone() throws Exception {
    Future<?> holder = stage.callers.submit(() -> client.blpop(0, "other"));
    awaitBlocked(1);
    Future<?> call = stage.callers.submit(() -> jedis.blpop(0, "jobs"));
    stage.callers.stayBlocked(call);
    jedis.disconnect();
    assertAborted(call);
    stage.master.command("RPUSH", "other", "a");
    assertThat(Waits.resultOf(holder)).isEqualTo(List.of("other", "a"));
  }

  @Test
  void aLateDisconnectDoesNotCloseTheConnectionOfTheNextCaller() throws Exception {
    jedis.blpop(0.01, "jobs");
    Future<?> next = stage.callers.submit(() -> client.lpush("n", client.blpop(0, "other").get(1)));
    awaitBlocked(1);
    jedis.disconnect();
    stage.master.command("RPUSH", "other", "a");
    assertThat(Waits.resultOf(next)).isEqualTo(1L);
    assertThat(stage.master.calls("blpop")).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"transaction", "watched transaction", "pipeline"})
  void aDisconnectWhileRepliesAreDecodedLeavesThemIntact(String form) {
    CommandObject<Object> disconnecting =
        new CommandObject<>(
            new CommandArguments(Command.INCR).key("n"),
            new Builder<>() {
              @Override
              public Object build(Object reply) {
                CompletableFuture.runAsync(jedis::disconnect).join();
                return reply;
              }
            });
    if (form.startsWith("watched")) {
      jedis.watch("n");
    }
    PipeliningBase batch = "pipeline".equals(form) ? jedis.pipelined() : jedis.multi();
    batch.executeCommand(disconnecting);
    batch.incr("n");

    assertThat(batch instanceof Pipeline p ? p.syncAndReturnAll() : ((Transaction) batch).exec())
        .containsExactly(1L, 2L);
    assertThat(jedis.incr("n")).isEqualTo(3);
  }

  @Test
  void aDisconnectWhileATransactionRunsLeavesItsRepliesIntact() throws Exception {
    Transaction transaction = jedis.multi();
    transaction.incr("n");
    stage.master.freeze();
    Future<List<Object>> call = stage.callers.submit(transaction::exec);
    stage.callers.stayBlocked(call);
    jedis.disconnect();
    stage.master.thaw();

    assertThat(Waits.resultOf(call)).containsExactly(1L);
    assertThat(jedis.isConnected()).isFalse();
    assertThat(jedis.incr("n")).isEqualTo(2);
  }

  @Test
  void aDisconnectBetweenAnExecAndItsReadLeavesTheReplyIntact() {
    jedis.multi().incr("n");
    Connection connection = jedis.getConnection();
    connection.sendCommand(Command.EXEC);

    CompletableFuture.runAsync(jedis::disconnect).join();

    assertThat(connection.getMany(3)).last().isEqualTo(List.of(1L));
    assertThat(jedis.isConnected()).isFalse();
  }

  @Test
  void aSubscriptionToChannelsAndPatternsEndsAlsoAtAHungMaster() throws Exception {
    JedisPubSub listener =
        new JedisPubSub() {
          @Override
          public void onSubscribe(String channel, int count) {
            psubscribe("news.*");
          }
        };
    Future<?> call = stage.callers.submit(() -> jedis.subscribe(listener, "orders"));
    await().until(() -> listener.getSubscribedChannels() == 2);
    stage.master.freeze();
    jedis.disconnect();
    Waits.resultOf(call);
    stage.master.thaw();
    assertThat(jedis.ping()).isEqualTo("PONG");
  }

  @Test
  void aListenerOnTheObjectsConnectionLeavesTheObjectUsable() throws Exception {
    JedisPubSub listener = new JedisPubSub() {};
    Future<?> call = stage.callers.submit(() -> listener.proceed(jedis.getConnection(), "orders"));
    await().until(listener::isSubscribed);
    listener.unsubscribe();
    Waits.resultOf(call);
    listener.unsubscribe();
    assertThatThrownBy(listener::ping).isInstanceOf(JedisConnectionException.class);
    assertThat(jedis.echo("next")).isEqualTo("next");
  }

  @Test
  void aMonitorEndsWhenItDisconnects() throws Exception {
    JedisMonitor monitor =
        new JedisMonitor() {
          @Override
          public void onCommand(String command) {
            client.disconnect();
          }
        };
    Future<?> call = stage.callers.submit(() -> jedis.monitor(monitor));
    await().until(() -> stage.master.command("ECHO", "shown") != null && call.isDone());
    Waits.resultOf(call);
    assertThat(client.ping()).isEqualTo("PONG");
  }
}
