package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.PoolExhaustedException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisDataException;

/** An object of {@code asPool()} holds a connection only while it has state on the server. */
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
class AsPoolStateIT {
  private static final String UNCLOSED = "was not closed";

  @AutoClose private final FaultStage stage = new FaultStage();
  @AutoClose private final LogLines log = LogLines.from(Level.WARN);

  /** With one connection, the next call shows a leak or a state that was left behind. */
  @AutoClose
  private final RedisFailoverClient client =
      stage.client(
          builder ->
              builder
                  .readFrom(ReadFrom.MASTER)
                  .settings(Map.of("pool.maxTotal", 1, "pool.maxWait", "50ms")));

  private final JedisPool pool = client.asPool();

  private record Habit(Consumer<Jedis> begin, Consumer<Jedis> end) {}

  static Stream<Named<Habit>> habits() {
    int timeout = FaultStage.CONNECTIONS.getSocketTimeoutMillis();
    return Stream.of(
        Named.of("select", new Habit(jedis -> jedis.select(3), jedis -> jedis.select(0))),
        Named.of("unwatch", new Habit(jedis -> jedis.watch("k"), Jedis::unwatch)),
        Named.of("exec", new Habit(jedis -> jedis.watch("k"), jedis -> jedis.multi().exec())),
        Named.of("discard", new Habit(jedis -> jedis.watch("k"), jedis -> jedis.multi().discard())),
        Named.of("name", new Habit(jedis -> jedis.clientSetname("worker"), Jedis::disconnect)),
        Named.of(
            "timeout",
            new Habit(
                jedis -> jedis.getClient().setSoTimeout(timeout + 1),
                jedis -> jedis.getClient().setSoTimeout(timeout))));
  }

  @ParameterizedTest
  @MethodSource("habits")
  void aConnectionIsBoundWhileTheStateLastsAndThenReused(Habit habit) {
    long id = clientId();
    try (Jedis jedis = pool.getResource()) {
      habit.begin().accept(jedis);
      jedis.ping();
      assertThatThrownBy(client::ping)
          .isInstanceOf(PoolExhaustedException.class)
          .hasMessageContaining("1 in use, 1 of them by")
          .hasMessageContaining("Jedis objects bound by SELECT or WATCH");
      habit.end().accept(jedis);
      assertThat(client.ping()).isEqualTo("PONG");
      habit.begin().accept(jedis);
    }
    client.set("k", "changed");
    try (Jedis next = pool.getResource()) {
      Transaction transaction = next.multi();
      transaction.get("k");
      assertThat(transaction.exec()).containsExactly("changed");
      assertThat(next.clientInfo()).contains(" db=0 ").doesNotContain("worker");
    }
    assertThat(clientId()).isEqualTo(id);
  }

  private long clientId() {
    try (Jedis jedis = pool.getResource()) {
      return jedis.clientId();
    }
  }

  @Test
  void boundObjectsDoNotFillThePoolOfTheDefaultSize() {
    try (RedisFailoverClient unsized = stage.client()) {
      List<Jedis> bound = Stream.generate(unsized.asPool()::getResource).limit(64).toList();
      bound.forEach(jedis -> jedis.watch("k"));
      long count = unsized.transact(transaction -> transaction.incr("n"));
      assertThat(count).isEqualTo(1);
      bound.forEach(Jedis::close);
    }
  }

  @Test
  void theConfiguredLoginAndDatabaseNeedNoServer() {
    for (RedisNode node : List.of(stage.master, stage.one, stage.two)) {
      node.command("ACL", "SETUSER", "ann", "on", ">secret", "~*", "+@all");
    }
    try (RedisFailoverClient known =
            stage.client(builder -> builder.user("ann").password("secret"));
        Jedis jedis = known.asPool().getResource()) {
      stage.master.freeze();
      assertThat(List.of(jedis.auth("ann", "secret"), jedis.select(0))).containsOnly("OK");
      stage.master.thaw();
    }
  }

  @Test
  void theDatabaseLoginNameAndTimeoutAreRestoredAfterAFailover() {
    for (RedisNode node : List.of(stage.master, stage.one)) {
      node.command("ACL", "SETUSER", "ann", "on", ">secret", "~*", "+@all");
    }
    try (Jedis jedis = pool.getResource()) {
      jedis.auth("ann", "secret");
      jedis.select(3);
      jedis.clientSetname("worker");
      jedis.getClient().setSoTimeout(300);
      jedis.incr("n");
      switchOver();
      assertThat(jedis.incr("n")).isEqualTo(2);
      assertThat(jedis.clientInfo()).contains(" db=3 ", " name=worker ", " user=ann");
      assertThatThrownBy(() -> jedis.sendCommand(Command.BLPOP, "none", "0"))
          .hasStackTraceContaining("Read timed out");
      assertThat(jedis.incr("n")).isEqualTo(3);
    }
    assertThat(client.exists("n")).isFalse();
  }

  @Test
  void aRejectedSettingChangesNothing() {
    try (Jedis jedis = pool.getResource()) {
      assertThatThrownBy(() -> jedis.select(99)).isInstanceOf(JedisDataException.class);
      assertThatThrownBy(() -> jedis.auth("ann", "wrong")).isInstanceOf(JedisDataException.class);
      assertThat(jedis.getDB()).isZero();
      assertThat(client.ping()).isEqualTo("PONG");
    }
  }

  @Test
  void aSelectInAPipelineOrTransactionHoldsForLaterCommands() {
    try (Jedis jedis = pool.getResource()) {
      Pipeline pipeline = jedis.pipelined();
      pipeline.incr("n");
      pipeline.select(3);
      pipeline.incr("n");
      assertThat(pipeline.syncAndReturnAll()).containsExactly(1L, "OK", 1L);
      assertThat(jedis.incr("n")).isEqualTo(2);
      jedis.disconnect();
      Transaction transaction = jedis.multi();
      transaction.sendCommand(Command.SELECT, "3");
      transaction.exec();
      assertThat(jedis.incr("n")).isEqualTo(3);
    }
  }

  @Test
  void onlyTheFirstSelectOfAnotherDatabaseIsLogged() {
    for (int database : new int[] {0, 3, 4}) {
      try (Jedis jedis = client.asPool().getResource()) {
        jedis.select(database);
      }
    }
    assertThat(log.with("has selected database"))
        .singleElement()
        .asString()
        .contains("database 3", "neither routed to replicas nor retried", "one client for each");
  }

  @ParameterizedTest(name = "ended by exec: {0}")
  @ValueSource(booleans = {true, false})
  void aWatchAfterALostOneDoesNotAbortALaterTransaction(boolean byExec) {
    try (Jedis jedis = pool.getResource()) {
      jedis.select(3);
      jedis.watch("k");
      switchOver();
      jedis.watch("k");
      if (byExec) {
        assertThatThrownBy(jedis.multi()::exec).isInstanceOf(NotAppliedException.class);
      } else {
        assertThat(jedis.unwatch()).isEqualTo("OK");
      }
      jedis.set("k", "changed");
      Transaction transaction = jedis.multi();
      transaction.incr("n");
      assertThat(transaction.exec()).containsExactly(1L);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"CLIENT TRACKING ON", "MULTI"})
  void aStateThatCannotBeRestoredBreaksTheObjectUntilItDisconnects(String command) {
    String[] words = command.split(" ");
    try (Jedis jedis = pool.getResource()) {
      jedis.sendCommand(Command.valueOf(words[0]), Stream.of(words).skip(1).toArray(String[]::new));
      switchOver();
      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(() -> jedis.incr("n")).hasMessageContaining("Call disconnect()");
      }
      assertThat(jedis.isBroken()).isTrue();
      jedis.disconnect();
      assertThat(jedis.incr("n")).isEqualTo(1);
    }
  }

  @Test
  void anUnclosedObjectReturnsItsConnectionOnceItsPipelineIsUnreachableToo() {
    for (int i = 0; i < 2; i++) {
      usePipelineOfUnreachableObject(i + 1);
      await()
          .ignoreException(PoolExhaustedException.class)
          .until(
              () -> {
                System.gc();
                return !client.exists("n");
              });
    }
    assertThat(log.with(UNCLOSED)).hasSize(1);
  }

  private void usePipelineOfUnreachableObject(int expected) {
    Pipeline pipeline = new Pipeline(selected().getConnection());
    Reference<Object> garbage = new WeakReference<>(new Object());
    await()
        .during(Duration.ofMillis(600)) // The client looks for unclosed objects more often.
        .until(
            () -> {
              System.gc();
              return garbage.get() == null;
            });
    pipeline.incr("n");
    assertThat(pipeline.syncAndReturnAll()).containsExactly((long) expected);
  }

  private Jedis selected() {
    Jedis jedis = pool.getResource();
    jedis.select(3);
    return jedis;
  }

  private void switchOver() {
    stage.syncReplicas();
    stage.switchToOne();
  }
}
