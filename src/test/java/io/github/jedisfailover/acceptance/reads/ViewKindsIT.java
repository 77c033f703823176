package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.FailoverSession;
import io.github.jedisfailover.FailoverView;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.writes.CommandProxy;
import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.ScanIteration;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.json.JsonObjectMapper;
import redis.clients.jedis.json.Path2;
import redis.clients.jedis.util.PrefixedKeyArgumentPreProcessor;

/** What views do beside single reads: repeats, pipelines, iterations and subscriptions. */
class ViewKindsIT {
  private static final RetryPolicy COUNTING = RetryPolicy.DEFAULT.repeating(SideEffect.ACCUMULATES);

  private final FaultStage stage = new FaultStage();
  private final CommandProxy proxy = new CommandProxy(stage.master.address());

  @AfterEach
  void close() {
    proxy.close();
    stage.close();
  }

  private RedisFailoverClient proxiedClient(RetryPolicy retry) {
    return stage.client(b -> b.retry(retry).addressMapper(this::throughProxy));
  }

  private HostAndPort throughProxy(HostAndPort node) {
    return node.getPort() == stage.master.port()
        ? HostAndPort.from(proxy.address().toString())
        : node;
  }

  /** Closes the connection of the call after it has sent INCR, which the master never receives. */
  private long losingIncr(Callable<Long> call) throws Exception {
    Breakpoint incr = proxy.breakAt("INCR");
    Future<Long> result = stage.callers.submit(call);
    incr.awaitRequest();
    incr.disconnect();
    return Waits.resultOf(result);
  }

  private void assertUnknown(Callable<Long> call) {
    assertThatThrownBy(() -> losingIncr(call)).hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void anIncrementWithUnknownOutcomeIsRepeatedOnTheViewThatAcceptsIt() throws Exception {
    try (RedisFailoverClient redis = proxiedClient(RetryPolicy.DEFAULT)) {
      FailoverView counting = redis.retrying(COUNTING);
      assertThat(losingIncr(() -> counting.incr("n"))).isEqualTo(1);
      assertUnknown(() -> redis.incr("n"));
      assertThat(losingIncr(() -> counting.reading(ReadFrom.MASTER).incr("n"))).isEqualTo(2);
      assertThat(losingIncr(() -> redis.reading(ReadFrom.MASTER).retrying(COUNTING).incr("n")))
          .isEqualTo(3);
    }
  }

  @Test
  void aViewCanBeMoreCarefulThanItsClient() throws Exception {
    try (RedisFailoverClient redis = proxiedClient(COUNTING)) {
      FailoverView careful = redis.retrying(RetryPolicy.DEFAULT);
      assertUnknown(() -> careful.incr("n"));
      assertUnknown(() -> careful.reading(ReadFrom.MASTER).incr("n"));
      assertThat(losingIncr(() -> redis.incr("n"))).isEqualTo(1);
      assertThat(losingIncr(() -> redis.reading(ReadFrom.MASTER).incr("n"))).isEqualTo(2);
    }
  }

  @Test
  void aPipelineOfAViewRepeatsByTheViewsPolicy() throws Exception {
    try (RedisFailoverClient redis = proxiedClient(RetryPolicy.DEFAULT)) {
      assertThat(losingIncr(() -> incremented(redis.retrying(COUNTING).pipelined()))).isEqualTo(1);
      assertUnknown(() -> incremented(redis.pipelined()));
    }
  }

  private static long incremented(FailoverPipeline opened) {
    try (FailoverPipeline pipeline = opened) {
      Response<Long> number = pipeline.incr("n");
      pipeline.sync();
      return number.get();
    }
  }

  @Test
  void aViewThatOnlyRepeatsOtherwiseFollowsTheReadPolicyInForce() {
    try (RedisFailoverClient redis = stage.client(b -> b.readFrom(ReadFrom.MASTER))) {
      FailoverView counting = redis.retrying(COUNTING);
      assertThat(atMaster("get", () -> counting.get("k"))).isEqualTo(1);
      redis.settings().readFrom(ReadFrom.REPLICA);
      assertThat(atMaster("get", () -> counting.get("k"))).isZero();
      redis.settings().readFrom(ReadFrom.LOWEST_LATENCY);
      assertThat(counting.get("k")).isNull();
    }
  }

  @Test
  void aPipelineOfAViewReadsWhereTheViewDoes() {
    try (RedisFailoverClient redis = stage.client(b -> b.readFrom(ReadFrom.MASTER))) {
      assertThat(atMaster("get", () -> read(redis.pipelined()))).isEqualTo(1);
      assertThat(atMaster("get", () -> read(redis.reading(ReadFrom.REPLICA).pipelined()))).isZero();
      ReadFrom bounded = ReadFrom.REPLICA_PREFERRED.within(Duration.ofSeconds(1));
      assertThat(atMaster("get", () -> read(redis.reading(bounded).pipelined())))
          .as("a proof is one of single reads")
          .isEqualTo(1);
    }
  }

  private static void read(FailoverPipeline opened) {
    try (FailoverPipeline pipeline = opened) {
      pipeline.get("k");
      pipeline.sync();
    }
  }

  private long atMaster(String command, Runnable call) {
    long before = stage.master.calls(command);
    call.run();
    return stage.master.calls(command) - before;
  }

  @Test
  void pipelinesAndTransactionsOfASessionSurviveAsTheClientsDo() throws Exception {
    try (RedisFailoverClient redis = proxiedClient(RetryPolicy.DEFAULT)) {
      FailoverSession session = redis.session();
      assertThat(atMaster("get", () -> read(session.pipelined()))).isEqualTo(1);
      assertUnknown(() -> incremented(session.pipelined()));
      AbstractTransaction open = session.multi();
      open.incr("n");
      stage.syncReplicas();
      stage.master.kill();
      proxy.close();
      Future<Long> made = stage.callers.submit(() -> incremented(session.pipelined()));
      await().until(() -> stage.source.hints.contains(stage.master.address()));
      stage.switchToOne();
      assertThat(Waits.resultOf(made)).isEqualTo(1);
      assertThat(open.exec()).containsExactly(2L);
      open.close();
      assertThat(session.get("n")).isEqualTo("2");
    }
  }

  @Test
  void pipelinesKeepTheJsonMapper() {
    try (RedisFailoverClient redis = stage.client()) {
      redis.setJsonObjectMapper(new Upper());
      for (FailoverPipeline opened :
          List.of(
              redis.pipelined(),
              redis.reading(ReadFrom.MASTER).pipelined(),
              redis.session().pipelined())) {
        try (FailoverPipeline pipeline = opened) {
          Response<String> set = pipeline.jsonSetWithEscape("k", Path2.ROOT_PATH, "mapped");
          pipeline.sync();
          // without the module the server repeats what it was sent
          assertThatThrownBy(set::get)
              .hasMessageContaining("JSON.SET")
              .hasMessageContaining("MAPPED");
        }
      }
    }
  }

  private static final class Upper implements JsonObjectMapper {
    @Override
    public <T> T fromJson(String text, Class<T> type) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String toJson(Object value) {
      return value.toString().toUpperCase(Locale.ROOT);
    }
  }

  @Test
  void anIterationRunsWhereTheViewReadsAndThatOfASessionOnTheMaster() {
    try (RedisFailoverClient redis = stage.client()) {
      redis.set("k", "v");
      stage.syncReplicas();
      assertThat(atMaster("scan", () -> iterate(redis))).isZero();
      assertThat(atMaster("scan", () -> iterate(redis.reading(ReadFrom.MASTER)))).isPositive();
      assertThat(atMaster("scan", () -> iterate(redis.reading(ReadFrom.REPLICA)))).isZero();
      assertThat(atMaster("scan", () -> iterate(redis.session()))).isPositive();
    }
  }

  private static void iterate(UnifiedJedis redis) {
    ScanIteration iteration = redis.scanIteration(10, "k*");
    assertThat(iteration.collect(new ArrayList<>())).containsExactly("k");
  }

  @Test
  void aTransactionOfAViewIsTheClients() {
    try (RedisFailoverClient redis = stage.client()) {
      long made = redis.reading(ReadFrom.REPLICA).transact(t -> t.incr("n"));
      assertThat(made).isEqualTo(1);
    }
  }

  @Test
  void subscriptionsOfViewsAndSessionsGoOnAtTheNextMaster() throws Exception {
    try (RedisFailoverClient redis = stage.client()) {
      FailoverSession session = redis.session();
      FailoverView view = redis.reading(ReadFrom.MASTER);
      Heard ofView = new Heard();
      Heard ofSession = new Heard();
      Future<?> one = stage.callers.submit(() -> view.subscribe(ofView, "news"));
      Future<?> two = stage.callers.submit(() -> session.subscribe(ofSession, "news"));
      await().until(() -> ofView.isSubscribed() && ofSession.isSubscribed());
      stage.syncReplicas();
      stage.master.kill();
      stage.switchToOne();
      hear(ofView, stage.one);
      hear(ofSession, stage.one);
      ofView.unsubscribe();
      ofSession.unsubscribe();
      Waits.resultOf(one);
      Waits.resultOf(two);
    }
  }

  /** What is published before it is subscribed again is not delivered. */
  private static void hear(Heard heard, RedisNode from) {
    await()
        .until(
            () -> {
              from.command("PUBLISH", "news", "x");
              return !heard.words.isEmpty();
            });
  }

  private static final class Heard extends JedisPubSub {
    final Queue<String> words = new ConcurrentLinkedQueue<>();

    @Override
    public void onMessage(String channel, String message) {
      words.add(message);
    }
  }

  @Test
  void viewsAndSessionsKeepTheKeyPrefix() {
    try (RedisFailoverClient redis = stage.client(b -> b.readFrom(ReadFrom.MASTER))) {
      redis.setKeyArgumentPreProcessor(new PrefixedKeyArgumentPreProcessor("p:"));
      redis.set("k", "v");
      assertThat(stage.master.command("GET", "p:k")).isEqualTo("v");
      assertThat(redis.reading(ReadFrom.MASTER).retrying(COUNTING).get("k")).isEqualTo("v");
      assertThat(redis.session().get("k")).isEqualTo("v");
      assertThat(redis.session().reading(ReadFrom.MASTER).get("k")).isEqualTo("v");
      assertThat(redis.as(RedisClient.class).get("k")).isEqualTo("v");
    }
  }

  @Test
  void noClientAndNoViewHasACache() {
    try (RedisFailoverClient redis = stage.client()) {
      assertThat(redis.getCache()).isNull();
      assertThat(redis.reading(ReadFrom.REPLICA).getCache()).isNull();
      assertThat(redis.session().getCache()).isNull();
    }
  }
}
