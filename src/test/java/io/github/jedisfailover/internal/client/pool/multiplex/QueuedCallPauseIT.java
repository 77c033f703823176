package io.github.jedisfailover.internal.client.pool.multiplex;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall.State;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

/** A write is queued behind another one when the JVM resumes after both of its deadlines. */
class QueuedCallPauseIT {
  private static final long RESUMED_MILLIS = 10_000;

  private final AtomicLong millis = new AtomicLong(RESUMED_MILLIS);
  private final RedisServers servers = RedisServers.open();
  private final DaemonThreads threads = new DaemonThreads("queued");
  private RedisNode node;
  private SharedConnection shared;
  private Caller queued;

  private record Caller(SharedCall call, CompletableFuture<State> outcome) {}

  @BeforeEach
  void queueAWrite() throws IOException {
    MonotonicClock clock =
        new MonotonicClock() {
          @Override
          public Instant wallNow() {
            return Instant.EPOCH;
          }

          @Override
          public long nanos() {
            return TimeUnit.MILLISECONDS.toNanos(millis.get());
          }
        };
    node = servers.start();
    SharedSocket socket = SharedConnectionTimeoutsIT.connect(node, threads);
    shared = new SharedConnection(socket, new InFlightLimits(1, 1, 0), clock, (calls, nanos) -> {});
    pop("ahead", call -> {});
    await().until(() -> shared.writingSince().isPresent());
    queued = pop("queued", call -> call.mayRead = false);
    await().until(() -> queued.call().parked || queued.outcome().isDone());
  }

  @AfterEach
  void close() {
    servers.close();
    threads.close();
  }

  @Test
  void isSentAndGetsItsFullTimeForTheReply() {
    node.command("RPUSH", "ahead", "value");
    await().until(() -> queued.call().state() != State.QUEUED);
    millis.set(RESUMED_MILLIS + 200);
    await()
        .during(Duration.ofMillis(500))
        .untilAsserted(() -> assertThat(queued.call().state()).isEqualTo(State.SENT));

    millis.set(RESUMED_MILLIS + 2_200);

    await()
        .untilAsserted(
            () -> {
              shared.remind();
              assertThat(queued.outcome()).isCompletedWithValue(State.LEFT);
            });
  }

  @Test
  void isWithdrawnWhenTheExtensionEnds() {
    assertThat(queued.outcome()).isNotDone();

    millis.set(RESUMED_MILLIS + 200);

    assertThat(queued.outcome()).succeedsWithin(Waits.DEFAULT).isEqualTo(State.WITHDRAWN);
  }

  @Test
  void isWithdrawnByAnInterruptDuringTheExtension() {
    queued.call().caller.interrupt();

    assertThat(queued.outcome()).succeedsWithin(Waits.DEFAULT).isEqualTo(State.WITHDRAWN);
    assertThat(queued.call().wasInterrupted()).isTrue();
  }

  @Test
  void aCallWithoutTimeForItsReplyGetsNoExtension() {
    Caller limited = pop("limited", call -> call.limit(1, 1, false));

    assertThat(limited.outcome()).succeedsWithin(Waits.DEFAULT).isEqualTo(State.WITHDRAWN);
  }

  /** Starts a call that must be sent by second 1 and answered by second 3. */
  private Caller pop(String key, Consumer<SharedCall> adjustment) {
    CompletableFuture<SharedCall> created = new CompletableFuture<>();
    CompletableFuture<State> outcome =
        CompletableFuture.supplyAsync(
            () -> {
              CommandArguments pop = new CommandArguments(Protocol.Command.BLPOP).key(key).add(0);
              SharedCall call = new SharedCall(pop, 32, true, 0);
              call.limit(TimeUnit.SECONDS.toNanos(1), TimeUnit.SECONDS.toNanos(3), true);
              adjustment.accept(call);
              created.complete(call);
              return shared.run(call);
            },
            task -> threads.start(key, task));
    return new Caller(created.join(), outcome);
  }
}
