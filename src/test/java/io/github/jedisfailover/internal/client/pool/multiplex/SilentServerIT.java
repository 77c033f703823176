package io.github.jedisfailover.internal.client.pool.multiplex;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall.State;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

/** Reads with a timeout for silence at a frozen server. No other timeout expires in these tests. */
class SilentServerIT {
  private static final int PATIENCE_MILLIS = 200;
  private static final int LONG_MILLIS = 3_600_000;

  private final RedisServers servers = RedisServers.open();
  private final DaemonThreads threads = new DaemonThreads("silent");
  private final RedisNode node = servers.start();
  private SharedConnection shared;

  private record Caller(SharedCall call, CompletableFuture<State> outcome) {
    void endsAs(State expected) {
      assertThat(outcome).succeedsWithin(Waits.DEFAULT).isEqualTo(expected);
    }

    void awaitReading() {
      await().until(() -> Arrays.toString(call.caller.getStackTrace()).contains("ReplyStream"));
    }
  }

  @AfterEach
  void close() {
    servers.close();
    threads.close();
  }

  @Test
  void aCallerReadsTheSocketItselfAndTimesOut() {
    open(0);
    node.freeze();
    long start = System.nanoTime();

    call(false, PATIENCE_MILLIS).endsAs(State.CUT);

    assertThat(Duration.ofNanos(System.nanoTime() - start))
        .isGreaterThanOrEqualTo(Duration.ofMillis(PATIENCE_MILLIS));
    assertThat(shared.failure()).hasCauseInstanceOf(SocketTimeoutException.class);
  }

  @Test
  void theReadersTimeoutDivertsCallsThatWouldWaitLonger() {
    open(0);
    node.freeze();
    Caller reader = call(false, 5_000);
    reader.awaitReading();
    Caller unlimited = call(false, 0);
    Caller longer = call(false, LONG_MILLIS);

    reader.endsAs(State.CUT);
    unlimited.endsAs(State.DIVERTED);
    longer.endsAs(State.DIVERTED);
  }

  @Test
  void aCallLeavesWhileAReaderWithoutTimeoutKeepsWaiting() {
    SharedSocket socket = open(0);
    call(false, LONG_MILLIS / 2).endsAs(State.ANSWERED);
    node.freeze();
    Caller reader = call(false, 0);
    reader.awaitReading();

    Caller impatient = call(false, PATIENCE_MILLIS);
    await()
        .untilAsserted(
            () -> {
              shared.remind();
              assertThat(impatient.outcome()).isCompletedWithValue(State.LEFT);
            });

    assertThat(socket.connection().getSoTimeout()).isEqualTo(LONG_MILLIS);
    node.thaw();
    reader.endsAs(State.ANSWERED);
  }

  @Test
  void aWaitingCallerSetsNoTimerWhileItsTimeoutIsDistant() {
    open(0);
    node.freeze();
    call(false, 0).awaitReading();

    SharedCall waiting = call(false, LONG_MILLIS).call();

    await().until(() -> waiting.parked && waiting.caller.getState() == Thread.State.WAITING);
  }

  @Test
  void aReadNeverClosesAConnectionThatCarriesWrites() {
    open(8);
    node.freeze();
    Caller read = call(false, PATIENCE_MILLIS);
    await().until(() -> read.call().state() != State.QUEUED);
    Caller write = call(true, 0);

    read.endsAs(State.LEFT);

    node.thaw();
    write.endsAs(State.ANSWERED);
  }

  private SharedSocket open(int maxWrites) {
    SharedSocket socket = SharedConnectionTimeoutsIT.connect(node, threads);
    socket.connection().setSoTimeout(LONG_MILLIS);
    TimeoutWatch reminders = new TimeoutWatch();
    reminders.start(threads);
    CompletableFuture<SharedConnection> opened = new CompletableFuture<>();
    threads.start(
        "shared",
        () -> {
          try {
            opened.complete(
                new SharedConnection(
                    socket,
                    new InFlightLimits(maxWrites, 1, 0),
                    MonotonicClock.SYSTEM,
                    (calls, nanos) -> {}));
            // At a replica no thread serves the connection, so that a caller is always the reader.
            if (maxWrites > 0) {
              reminders.serve(opened.join());
            }
          } catch (IOException e) {
            opened.completeExceptionally(e);
          }
        });
    shared = opened.join();
    return socket;
  }

  private Caller call(boolean writes, int timeoutMillis) {
    CompletableFuture<SharedCall> created = new CompletableFuture<>();
    CompletableFuture<State> outcome =
        CompletableFuture.supplyAsync(
            () -> {
              long now = System.nanoTime();
              long deadline = now + TimeUnit.MILLISECONDS.toNanos(LONG_MILLIS);
              Protocol.Command name = writes ? Protocol.Command.INCR : Protocol.Command.GET;
              SharedCall call =
                  new SharedCall(new CommandArguments(name).key("n"), 32, writes, now);
              call.limit(deadline, deadline, true);
              call.between(null, timeoutMillis, null);
              created.complete(call);
              return shared.run(call);
            },
            task -> threads.start("caller", task));
    return new Caller(created.join(), outcome);
  }
}
