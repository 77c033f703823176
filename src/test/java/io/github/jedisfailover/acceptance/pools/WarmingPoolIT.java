package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.PoolExhaustedException;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.PoolMetrics;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.JedisPubSub;

/** A call that the warm-up of a new master holds back has not met an exhausted pool. */
class WarmingPoolIT {
  /** Commands with such a large key are never multiplexed, so they need the pool. */
  private static final String KEY = "n".repeat(10_000);

  private static final int POOL = 4;

  /** The threads of the warm-up must start within this time, also on a busy machine. */
  private static final Duration SHORT_WARM_UP = Duration.ofSeconds(3);

  private final FaultStage stage = new FaultStage();
  private final AtomicInteger timeouts = new AtomicInteger();
  private final AtomicInteger opened = new AtomicInteger();
  private volatile boolean mayConnect;
  private volatile boolean switched;
  private RedisFailoverClient redis;

  /** Counts exhaustion, and delays the warm-up after each connection that it has opened. */
  private final class Meters implements FailoverMetrics, PoolMetrics {
    @Override
    public PoolMetrics pool(String name) {
      return this;
    }

    @Override
    public void timedOut() {
      timeouts.incrementAndGet();
    }

    @Override
    public void created(long nanos) {
      if (switched && Thread.currentThread().getName().contains("warm-up")) {
        opened.incrementAndGet();
        await().pollInSameThread().until(() -> mayConnect);
      }
    }
  }

  @AfterEach
  void close() {
    mayConnect = true;
    redis.close();
    stage.close();
  }

  private void switchOver(Map<String, String> more) {
    Map<String, String> settings = new HashMap<>();
    settings.put("pool.maxTotal", String.valueOf(POOL));
    settings.put("readFrom", "master");
    settings.put("warmTimeout", "1m");
    settings.putAll(more);
    redis = stage.client(b -> b.settings(settings).metrics(new Meters()));
    FaultStage.warmUp(redis, POOL);
    switched = true;
    stage.switchToOne();
    await().until(() -> opened.get() == POOL);
  }

  @ParameterizedTest
  @CsvSource({
    "pool.maxWait, 0ms, false",
    "pool.maxWait, 10ms, false",
    "pool.blockWhenExhausted, false, false",
    "pool.maxWait, 10ms, true",
    "pool.blockWhenExhausted, false, true"
  })
  void everyKindOfCallOutlastsTheWarmUp(String setting, String value, boolean expired)
      throws Exception {
    switchOver(
        Map.of(setting, value, "warmTimeout", expired ? SHORT_WARM_UP.toSeconds() + "s" : "1m"));
    if (expired) {
      await().during(SHORT_WARM_UP).until(() -> opened.get() == POOL);
    }
    List<Future<?>> calls =
        Stream.<Runnable>of(
                () -> redis.incr(KEY),
                () -> redis.get(KEY),
                () -> redis.within(Waits.NEVER_EXPIRES).incr(KEY),
                () -> redis.blpop(0.01, "none"),
                this::pipeline,
                this::transaction,
                this::subscribe,
                () -> redis.scanIteration(10, "*").nextBatch())
            .<Future<?>>map(stage.callers::submit)
            .toList();
    stage.callers.stayBlocked(calls.toArray(Future<?>[]::new));

    mayConnect = true;

    for (Future<?> call : calls) {
      Waits.resultOf(call);
    }
    assertThat(stage.one.command("GET", KEY)).hasToString("4");
    assertThat(timeouts).hasValue(0);
  }

  @Test
  void aShortDeadlineEndsTheWaitWithoutReportingExhaustion() {
    switchOver(Map.of("pool.maxWait", "10ms"));

    assertThatThrownBy(() -> redis.within(Duration.ofMillis(100)).incr(KEY))
        .isInstanceOf(MasterUnavailableException.class)
        .hasStackTraceContaining("still being opened");
    assertThat(timeouts).hasValue(0);
  }

  @Test
  void aCallThatFailsFastLeavesWhenTheMasterDoesNotRespond() {
    switchOver(Map.of("pool.maxWait", "10ms"));
    stage.one.freeze();

    assertThatThrownBy(() -> redis.failingFast().incr(KEY))
        .isInstanceOf(MasterUnavailableException.class);
    assertThat(timeouts).hasValue(0);
  }

  @ParameterizedTest
  @CsvSource({"pool.maxWait, 10ms", "pool.blockWhenExhausted, false"})
  void afterTheWarmUpAFullPoolFailsNewAndHeldCalls(String setting, String value) throws Exception {
    switchOver(Map.of(setting, value, "callTimeout", "10m"));
    Callable<AbstractTransaction> borrow = () -> FaultStage.holdConnection(redis);
    List<Future<AbstractTransaction>> holders =
        Stream.generate(() -> stage.callers.submit(borrow)).limit(POOL + 1).toList();
    stage.callers.stayBlocked(holders.toArray(Future<?>[]::new));
    mayConnect = true;
    await().until(() -> holders.stream().allMatch(Future::isDone));
    await().until(() -> !isWarmUpRunning());

    assertThatThrownBy(() -> redis.incr(KEY)).isInstanceOf(PoolExhaustedException.class);

    assertThat(timeouts).hasValue(2);
    List<Throwable> failures = new ArrayList<>();
    for (Future<AbstractTransaction> holder : holders) {
      try {
        holder.get().close();
      } catch (ExecutionException e) {
        failures.add(e.getCause());
      }
    }
    assertThat(failures).singleElement().isInstanceOf(PoolExhaustedException.class);
  }

  private static boolean isWarmUpRunning() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Stream::of)
        .anyMatch(frame -> frame.getClassName().endsWith(".pool.WarmUp"));
  }

  private void pipeline() {
    try (AbstractPipeline pipeline = redis.pipelined()) {
      pipeline.incr(KEY);
    }
  }

  private void transaction() {
    try (AbstractTransaction transaction = redis.multi()) {
      transaction.incr(KEY);
      transaction.exec();
    }
  }

  private void subscribe() {
    redis.subscribe(
        new JedisPubSub() {
          @Override
          public void onSubscribe(String channel, int channels) {
            unsubscribe();
          }
        },
        "channel");
  }
}
