package io.github.jedisfailover.acceptance.stalls;

import static io.github.jedisfailover.acceptance.stalls.StallStage.DEFAULTS;
import static io.github.jedisfailover.acceptance.stalls.StallStage.SOCKET_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.NeedsVirtualThreads;
import io.github.jedisfailover.testsupport.Threads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/** With {@code retryWrites}, a sent write gets its reply after a stall, and is applied once. */
@NeedsRedis7("PEXPIRETIME")
@Tag("client")
class StalledWritesIT {
  @Test
  void writesOutlastAFrozenMaster() {
    try (StallStage stage = new StallStage()) {
      outlastFreeze(stage, Thread::new);
    }
  }

  @Test
  void writesOverTlsOutlastAFrozenMaster(@TempDir Path directory) {
    try (StallStage stage = StallStage.withTls(directory)) {
      // Handshakes are expensive, so there is only one caller for each kind of socket.
      List<Caller> callers =
          stage.callers(
              "retrying",
              DEFAULTS,
              EnumSet.of(WritePath.COMMAND, WritePath.SHARED_COMMAND)::contains);
      stage.warmUp();
      stage.master.freeze();

      Writes writes = Writes.start(callers);
      writes.assertWaitingFor(SOCKET_TIMEOUT.plusSeconds(1));
      stage.master.thaw();

      writes.assertCounted(1, stage.master);
    }
  }

  @Test
  @NeedsVirtualThreads
  void writesOfVirtualThreadsOutlastAFrozenMaster() {
    try (StallStage stage = new StallStage()) {
      outlastFreeze(stage, Threads.virtual().orElseThrow());
    }
  }

  private static void outlastFreeze(StallStage stage, ThreadFactory threads) {
    List<Caller> retrying = stage.callers("retrying", DEFAULTS);
    List<Caller> named =
        stage.callers("named", Map.of("socketTimeout", "2s"), path -> !path.isTransaction());
    List<Caller> shorter =
        stage.callers("shorter", Map.of("socketTimeout", "1900ms"), WritePath::isShared);
    List<Caller> plain =
        List.of(
            stage.caller("plain", StallStage.NOT_RETRYING, WritePath.COMMAND, Durability.ASYNC));
    stage.warmUp();
    stage.master.freeze();

    Writes waiting = Writes.start(retrying, redis -> redis, threads);
    Writes configured =
        Writes.start(
            Stream.concat(named.stream(), shorter.stream()).toList(), redis -> redis, threads);
    Writes.start(plain).assertUnknown();
    waiting.assertWaitingFor(Duration.ofSeconds(1));
    configured.assertWaiting();
    stage.master.thaw();

    waiting.assertCounted(1, stage.master);
    configured.assertCounted(1, stage.master);
    Writes.start(retrying, redis -> redis, threads).assertCounted(2, stage.master);
  }

  @Test
  void aPauseIsReportedWhileWritesOutlastIt() {
    try (StallStage stage = new StallStage()) {
      List<Caller> callers = new ArrayList<>(stage.callers("retrying", DEFAULTS));
      callers.forEach(Caller::warmUp);
      callers.addAll(stage.callers("first", DEFAULTS));
      stage.pauseWrites();

      Writes writes = Writes.start(callers);
      for (Caller caller : callers) {
        await(caller.name())
            .pollDelay(Duration.ZERO)
            .untilAsserted(
                () -> assertThat(caller.redis().health().toString()).contains("CLIENT UNPAUSE"));
      }
      writes.assertWaiting();
      stage.master.command("CLIENT", "UNPAUSE");

      writes.assertCounted(1, stage.master);
    }
  }

  @Test
  void writesThatASlowScriptRefusesLateAreRetried() {
    try (StallStage stage = new StallStage();
        Jedis slow = new Jedis(stage.master.address().host(), stage.master.port())) {
      List<Caller> callers =
          stage.callers("retrying", DEFAULTS, path -> path != WritePath.TRANSACTION);
      stage.master.command("CONFIG", "SET", "lua-time-limit", "3500");
      slow.ping();
      stage.warmUp();
      slow.getConnection().sendCommand(Protocol.Command.EVAL, "while true do end", "0");
      slow.getConnection().getMany(0); // This flushes the command.

      Writes writes = Writes.start(callers);
      writes.assertWaitingFor(SOCKET_TIMEOUT);
      await().ignoreExceptions().until(() -> "OK".equals(stage.master.command("SCRIPT", "KILL")));

      writes.assertCounted(1, stage.master);
    }
  }
}
