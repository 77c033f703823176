package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.Threads;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.jedis.JedisConnection;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Covers when Spring's transactions hold a connection, when they are retried, and what they throw.
 */
class SpringTransactionsIT {
  private static final byte[] KEY = {'n'};
  private static final String FOREVER = "" + Waits.NEVER_EXPIRES.toMillis();

  /** Up to Spring Data 4.0, the commands after a transaction run on its connection. */
  private static final boolean KEEPS_CONNECTION =
      !ClassUtils.hasConstructor(JedisConnection.class, UnifiedJedis.class);

  private final FaultStage stage = new FaultStage();
  private final Database database = new Database();
  private RedisFailoverClient client;
  private FailoverConnectionFactory factory;
  private StringRedisTemplate template;

  private static final class Database extends AbstractPlatformTransactionManager {
    private static final long serialVersionUID = 1;
    private final AtomicInteger rollbacks = new AtomicInteger();

    void transaction(Runnable body) {
      new TransactionTemplate(this).executeWithoutResult(status -> body.run());
    }

    @Override
    protected Object doGetTransaction() {
      return this;
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {}

    @Override
    protected void doCommit(DefaultTransactionStatus status) {}

    @Override
    protected void doRollback(DefaultTransactionStatus status) {
      rollbacks.incrementAndGet();
    }
  }

  private void connect(ClientType type, Map<String, ?> settings) {
    client = stage.client(builder -> builder.settings(settings));
    use(type.of(client));
  }

  private void use(UnifiedJedis redis) {
    factory = new FailoverConnectionFactory(redis);
    factory.start();
    template = new StringRedisTemplate(factory);
    template.setEnableTransactionSupport(true);
  }

  @AfterEach
  void stop() {
    client.close();
    stage.close();
  }

  @ParameterizedTest
  @EnumSource
  void openTransactionsLeaveThePoolToOtherCalls(ClientType type) {
    connect(type, Map.of("pool.maxTotal", 1, "readFrom", "master", "callTimeout", Waits.DEFAULT));
    List<RedisConnection> open = Stream.generate(this::queuedIncrement).limit(10).toList();
    database.transaction(
        () -> {
          template.opsForValue().increment("n");
          assertThat(template.opsForValue().get("n")).isNull();
        });
    for (RedisConnection connection : open) {
      connection.exec();
      if (KEEPS_CONNECTION) {
        connection.close();
      }
    }
    assertThat(client.get("n")).isEqualTo("11");
    open.forEach(RedisConnection::close);
  }

  @ParameterizedTest
  @EnumSource
  void aTransactionThatSpansACrashIsAppliedOnce(ClientType type) {
    connect(type, Map.of());
    database.transaction(
        () -> {
          template.opsForValue().increment("n");
          stage.master.kill();
          stage.switchToOne();
        });
    assertThat(stage.one.command("GET", "n")).isEqualTo("1");
  }

  @ParameterizedTest
  @EnumSource
  void execIsRetriedAfterADemotedMasterHasRefusedIt(ClientType type) throws Exception {
    connect(type, Map.of());
    try (RedisConnection connection = queuedIncrement()) {
      demoteUnnoticed();
      stage.source.hints.clear();
      Future<List<Object>> replies = stage.callers.submit(connection::exec);
      await().until(() -> stage.source.hints.contains(stage.master.address()));
      stage.switchToOne();
      assertThat(Waits.resultOf(replies)).containsExactly(1L);
      assertThat(connection.stringCommands().incr(KEY)).isEqualTo(2);
    }
  }

  /** {@code WAIT} and {@code SELECT} apply only to their own connection. */
  @ParameterizedTest
  @EnumSource
  void theConnectionOfExecIsKeptOnlyWhereSpringDataKeepsIt(ClientType type) {
    connect(type, Map.of("pool.maxTotal", 1, "readFrom", "master"));
    try (RedisConnection connection = factory.getConnection()) {
      connection.multi();
      connection.execute("SELECT", SafeEncoder.encode("3"));
      connection.stringCommands().incr(KEY);
      connection.exec();
      assertThat(connection.stringCommands().incr(KEY)).isEqualTo(KEEPS_CONNECTION ? 2 : 1);
    }
    assertThat(client.incr("n")).isEqualTo(KEEPS_CONNECTION ? 1 : 2);
  }

  @Test
  void anExecWithoutAReplyIsRetriedIfTheNewMasterLacksIt() throws Exception {
    connect(ClientType.CLIENT, Map.of());
    try (RedisConnection connection = queuedIncrement()) {
      assertThat(Waits.resultOf(crashDuringExec(connection))).first().isEqualTo(1L);
      assertThat(stage.one.command("GET", "n")).isEqualTo("1");
    }
  }

  @Test
  void anExecWithoutAReplyIsNotRetriedIfItPublishes() {
    connect(ClientType.CLIENT, Map.of());
    try (RedisConnection connection = queuedIncrement()) {
      connection.publish(KEY, KEY);
      Future<?> reply = crashDuringExec(connection);
      assertThatThrownBy(() -> Waits.resultOf(reply))
          .cause()
          .isInstanceOf(RedisConnectionFailureException.class)
          .hasCauseInstanceOf(OutcomeUnknownException.class);
      assertThat(stage.one.command("GET", "n")).isNull();
    }
  }

  /** Ends the transaction with a script that returns only on the new master. */
  private Future<List<Object>> crashDuringExec(RedisConnection connection) {
    client.transact(transaction -> transaction.set("creates", "the marker key"));
    stage.syncReplicas();
    stage.one.promote();
    stage.one.command("SET", "promoted", "1");
    stage.master.command("CONFIG", "SET", "lua-time-limit", "1");
    connection.execute(
        "EVAL", SafeEncoder.encodeMany("while not redis.call('GET', 'promoted') do end", "0"));
    Future<List<Object>> replies = stage.callers.submit(connection::exec);
    await().until(() -> stage.master.output().contains("script detected"));
    stage.master.kill();
    stage.switchToOne();
    return replies;
  }

  @Test
  void execOutlastsTheMaximumWaitOfThePoolAtMaxclients() throws Exception {
    connect(
        ClientType.CLIENT,
        Map.of("sharedConnections", "off", "pool.maxTotal", 1, "pool.maxWait", "10ms"));
    try (RedisConnection connection =
            await().ignoreExceptions().until(this::queuedIncrement, RedisConnection::isQueueing);
        Jedis admin = new Jedis(stage.master.address().host(), stage.master.port())) {
      Future<List<Object>> replies;
      try (AbstractTransaction own =
          await().ignoreExceptions().until(() -> FaultStage.holdConnection(client), any -> true)) {
        admin.configSet("maxclients", "1");
        replies = stage.callers.submit(connection::exec);
        await().until(() -> replies.isDone() || client.dump().contains(CallWatch.BORROW + ": "));
        own.multi();
        own.incr("n");
        own.exec();
      } finally {
        admin.configSet("maxclients", "1000");
      }
      assertThat(Waits.resultOf(replies)).containsExactly(2L);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aCommitNeedsNoFreeConnectionOfThePool(ClientType type) {
    connect(type, Map.of("sharedConnections", "off", "pool.maxTotal", 1));
    for (int commits = 1; commits <= 6; commits++) {
      boolean interrupted = commits % 2 == 1;
      List<AbstractTransaction> holders = new ArrayList<>();
      database.transaction(
          () -> {
            template.opsForValue().increment("n");
            holders.add(FaultStage.holdConnection(client));
            InterruptFlag.restore(interrupted);
          });
      assertThat(Thread.interrupted()).isEqualTo(interrupted);
      assertThat(stage.master.command("GET", "n")).isEqualTo("" + commits);
      holders.forEach(AbstractTransaction::close);
      assertThat(template.opsForValue().get("n")).isEqualTo("" + commits);
    }
  }

  @Test
  void commitsOpenFewExtraConnectionsAndCloseThem() throws Exception {
    connect(
        ClientType.CLIENT,
        Map.of(
            "sharedConnections",
            "off",
            "pool.maxTotal",
            1,
            "socketTimeout",
            Waits.DEFAULT,
            "callTimeout",
            Waits.DEFAULT));
    List<RedisConnection> open = Stream.generate(this::queuedIncrement).limit(20).toList();
    try (AbstractTransaction holder = FaultStage.holdConnection(client)) {
      stage.master.command("CLIENT", "PAUSE", FOREVER, "WRITE");
      var commits =
          open.stream()
              .map(
                  connection ->
                      stage.callers.submit(
                          () -> {
                            try (connection) {
                              return connection.exec();
                            }
                          }))
              .toList();
      await()
          .during(Duration.ofMillis(500))
          .until(() -> "2".equals(stage.master.info("clients").get("blocked_clients")));
      stage.master.command("CLIENT", "UNPAUSE");
      for (Future<?> commit : commits) {
        Waits.resultOf(commit);
      }
      assertThat(stage.master.command("GET", "n")).isEqualTo("20");
      await().until(() -> connectionsWith("cmd=exec") == 0);
      holder.unwatch();
    }
  }

  @Test
  void callbacksThatKeepTheirConnectionsDoNotBlockACommit() {
    connect(ClientType.CLIENT, Map.of("pool.maxTotal", 1));
    List<RedisConnection> open = Stream.generate(this::queuedIncrement).limit(2).toList();
    database.transaction(
        () -> {
          template.opsForValue().increment("n");
          FaultStage.holdConnection(
              client); // It holds the pool's connection until the client closes.
          open.forEach(RedisConnection::exec);
        });
    assertThat(stage.master.command("GET", "n")).isEqualTo("3");
    open.forEach(RedisConnection::close);
  }

  @ParameterizedTest
  @CsvSource({"false, off", "true, off", "false, all", "true, all"})
  @Tag("virtual")
  void interruptsDuringCommitsNeitherLoseNorDoubleThem(boolean virtual, String sharing)
      throws Exception {
    connect(
        ClientType.CLIENT,
        Map.of(
            "sharedConnections",
            sharing,
            "pool.maxTotal",
            1,
            "retry.maxAttempts",
            1,
            "socketTimeout",
            Waits.DEFAULT));
    assumeTrue(!virtual || Threads.virtual().isPresent(), "no virtual threads");
    ThreadFactory threads = virtual ? Threads.virtual().orElseThrow() : Thread::new;
    for (int commits = 1; commits <= 20; commits++) {
      try (RedisConnection connection = queuedIncrement();
          AbstractTransaction holder =
              commits % 5 == 0 ? FaultStage.holdConnection(client) : null) {
        // The script delays the reply, so that interrupts also arrive after EXEC was sent.
        connection.execute("EVAL", SafeEncoder.encodeMany("for i = 1, 3e6 do end", "0"));
        var commit = new FutureTask<>(connection::exec);
        Thread thread = threads.newThread(commit);
        thread.start();
        for (int i = 0; i < 100 && thread.isAlive(); i++) {
          thread.interrupt();
          thread.join(2);
        }
        assertThat(Waits.resultOf(commit))
            .as("full pool: %s", holder != null)
            .first()
            .isEqualTo((long) commits);
      }
    }
    assertThat(stage.master.command("GET", "n")).isEqualTo("20");
  }

  private long connectionsWith(String field) {
    return stage
        .master
        .command("CLIENT", "LIST")
        .toString()
        .lines()
        .filter(line -> line.contains(field))
        .count();
  }

  @Test
  void execGivesUpAtTheCallTimeout() {
    connect(ClientType.CLIENT, Map.of());
    try (RedisConnection connection = queuedIncrement()) {
      demoteUnnoticed();
      client.settings().callTimeout(Duration.ofMillis(200));
      assertFails(connection::exec, NotAppliedException.class, MasterUnavailableException.class);
      assertThat(connection.isQueueing()).isFalse();
    }
  }

  @Test
  void anInterruptedThreadStillCommits() {
    connect(ClientType.CLIENT, Map.of());
    database.transaction(
        () -> {
          template.opsForValue().increment("n");
          Thread.currentThread().interrupt();
        });
    assertThat(Thread.interrupted()).isTrue();
    assertThat(client.get("n")).isEqualTo("1");
  }

  @ParameterizedTest
  @EnumSource(names = {"CLIENT", "JEDIS_OWN"})
  void aWatchingTransactionStaysOnItsConnection(ClientType type) {
    connect(type, Map.of());
    try (RedisConnection connection = factory.getConnection()) {
      connection.watch(KEY);
      queueIncrement(connection);
      client.set("n", "5");
      assertThat(connection.exec()).isNull();

      connection.watch(KEY);
      queueIncrement(connection);
      stage.syncReplicas();
      demoteUnnoticed();
      assertFails(connection::exec, NotAppliedException.class);
      assertThat(stage.one.command("GET", "n")).isEqualTo("5");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"RESP2", "RESP3"})
  void repliesErrorsAndDiscardWorkAsWithJedis(String protocol) {
    connect(ClientType.CLIENT, Map.of("protocol", protocol));
    client.zadd("z", 1.5, "n");
    byte[] sorted = {'z'};
    for (ClientType type : ClientType.values()) {
      use(type.of(client));
      client.del("n");
      try (RedisConnection connection = queuedIncrement()) {
        assertThatThrownBy(connection::openPipeline)
            .isInstanceOf(InvalidDataAccessApiUsageException.class);
        assertThatThrownBy(() -> connection.execute("exec")).hasMessageContaining("Call exec()");
        connection.discard();
        connection.multi();
        assertThat(connection.exec()).isEmpty();

        queueIncrement(connection);
        connection.execute("NO-SUCH-COMMAND");
        assertThatThrownBy(connection::exec).hasMessageContaining("EXECABORT");

        queueIncrement(connection);
        connection.stringCommands().incr(sorted);
        assertThatThrownBy(connection::exec).hasMessageContaining("WRONGTYPE");

        Object members = connection.zSetCommands().zRangeWithScores(sorted, 0, -1);
        queueIncrement(connection);
        connection.stringCommands().get(new byte[] {'x'});
        connection.zSetCommands().zRangeWithScores(sorted, 0, -1);
        assertThat(connection.exec()).containsExactly(2L, null, members);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"sharedConnections, off", "sharedConnections, all", "cache.enabled, true"})
  void readsSeeTheTransactionWhileTheReplicasLag(String setting, String value) {
    // Only an asynchronous write can return while no replica has it.
    connect(ClientType.CLIENT, Map.of(setting, value, "durability", "async"));
    for (ClientType type : ClientType.values()) {
      use(type.of(client));
      database.transaction(
          () -> {
            template.opsForValue().set(type.name(), "new");
            stage.syncReplicas();
            long before = readsWithoutTheMaster();
            await()
                .pollInSameThread()
                .until(
                    () ->
                        template.opsForValue().get(type.name()) == null
                            && readsWithoutTheMaster() > before);
            List.of(stage.one, stage.two)
                .forEach(node -> node.command("CLIENT", "PAUSE", FOREVER, "WRITE"));
          });
      assertThat(template.opsForValue().get(type.name())).as("%s", type).isEqualTo("new");
      List.of(stage.one, stage.two).forEach(node -> node.command("CLIENT", "UNPAUSE"));
    }
  }

  private long readsWithoutTheMaster() {
    return client.getCache() == null
        ? stage.one.calls("get") + stage.two.calls("get")
        : client.getCache().getStats().getHitCount();
  }

  @Test
  void aDurableViewWaitsForReplicasAndNeverRunsTwice() {
    try (ReplicatedRedis redis =
        ReplicatedRedis.builder().monitors(1).copies(1).downAfter(Waits.DEFAULT).start()) {
      client =
          redis
              .clientBuilder()
              .settings(
                  Map.of(
                      "callTimeout",
                      Waits.DEFAULT,
                      "socketTimeout",
                      Waits.DEFAULT,
                      "copyTimeout",
                      "30s"))
              .build();
      use(client.durable());
      try (RedisConnection finished = queuedIncrement();
          RedisConnection connection = queuedIncrement()) {
        assertThat(finished.exec()).containsExactly(1L);
        RedisNode master = redis.master();
        client.settings().change("copyTimeout", "100ms");
        redis.replicas().forEach(node -> node.command("CLIENT", "PAUSE", FOREVER, "WRITE"));
        assertFails(connection::exec, NotReplicatedException.class);
        assertThat(master.command("GET", "n")).isEqualTo("2");
        assertFails(
            () -> finished.stringCommands().incr(KEY),
            NotReplicatedException.class,
            NotAppliedException.class,
            MasterUnavailableException.class);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"CLIENT", "JEDIS_OWN"})
  void withoutAMasterTheDatabaseRollsBackAndAllExceptionsAreSprings(ClientType type) {
    connect(type, Map.of());
    try (RedisConnection watching = factory.getConnection();
        RedisConnection pipelined = factory.getConnection()) {
      watching.watch(KEY);
      pipelined.openPipeline();
      pipelined.stringCommands().incr(KEY);
      stage.master.kill();
      stage.source.say(List.of());
      client.settings().callTimeout(Duration.ofMillis(100));
      if (type == ClientType.CLIENT && !KEEPS_CONNECTION) {
        assertThatThrownBy(watching::unwatch).isInstanceOf(RedisConnectionFailureException.class);
      } else {
        watching.unwatch(); // An object without a socket needs no master to end a lost watch.
      }
      assertThatThrownBy(pipelined::closePipeline)
          .isInstanceOf(RedisConnectionFailureException.class);
    }
    assertFails(
        () -> database.transaction(() -> template.delete("n")), MasterUnavailableException.class);
    assertThat(database.rollbacks).hasValue(1);
    assertFails(() -> template.watch("n"), MasterUnavailableException.class);
    assertFails(
        () -> template.executePipelined((RedisConnection c) -> c.stringCommands().incr(KEY)),
        MasterUnavailableException.class);
  }

  private static void assertFails(ThrowingCallable call, Class<?>... causes) {
    assertThatThrownBy(call)
        .isInstanceOf(RedisConnectionFailureException.class)
        .cause()
        .isInstanceOfAny(causes);
  }

  private void demoteUnnoticed() {
    stage.one.promote();
    stage.master.replicaOf(stage.one);
  }

  private RedisConnection queuedIncrement() {
    RedisConnection connection = factory.getConnection();
    queueIncrement(connection);
    return connection;
  }

  private static void queueIncrement(RedisConnection connection) {
    connection.multi();
    connection.stringCommands().incr(KEY);
  }
}
