package io.github.jedisfailover.acceptance.stalls;

import static io.github.jedisfailover.acceptance.stalls.StallStage.DEFAULTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A write is not sent on a shared connection that the server has already closed. */
class ClosedSharedConnectionIT {
  private static List<Caller> callers(StallStage stage) {
    List<Caller> callers =
        new ArrayList<>(stage.callers("plain", StallStage.NOT_RETRYING, WritePath::isShared));
    callers.addAll(stage.callers("retrying", DEFAULTS, WritePath::isShared));
    stage.warmUp();
    return callers;
  }

  @Test
  void writesSucceedAfterClientKill() {
    try (StallStage stage = new StallStage()) {
      writeAfterKills(stage, 300, 30);
    }
  }

  @Test
  void writesOverTlsSucceedAfterClientKill(@TempDir Path directory) {
    try (StallStage stage = StallStage.withTls(directory)) {
      writeAfterKills(stage, 30);
    }
  }

  private static void writeAfterKills(StallStage stage, int... idleTimes) {
    List<Caller> callers = callers(stage);
    Runnable byUser = () -> stage.master.command("CLIENT", "KILL", "USER", StallStage.USER);
    Runnable byId =
        () ->
            stage
                .connections(" user=" + StallStage.USER)
                .forEach(id -> stage.master.command("CLIENT", "KILL", "ID", id));
    Runnable all = () -> stage.master.command("CLIENT", "KILL", "TYPE", "normal");
    int count = 0;
    for (Runnable kill : List.of(byUser, byId, all)) {
      for (int idleMillis : idleTimes) {
        callers.forEach(Caller::warmUp);
        kill.run();
        DaemonThreads.pause(idleMillis); // The application is idle for this time.

        Writes.start(callers).assertCounted(++count, stage.master);
      }
    }
  }

  @Test
  @NeedsRedis7("PEXPIRETIME")
  void aHealthyWriteAddsNoCommandButItsMarkerAndItsOffset() {
    try (StallStage stage = new StallStage()) {
      List<Caller> callers = callers(stage);
      long shared = sharedCalls(callers);
      stage.master.command("CONFIG", "RESETSTAT");

      int count = 0;
      for (int idleMillis : new int[] {0, 30, 300, 2200}) {
        DaemonThreads.pause(idleMillis); // The last idle time exceeds the socket timeout.
        Writes.start(callers).assertCounted(++count, stage.master);
      }

      assertThat(stage.master.info("commandstats").keySet())
          .map(field -> field.replaceAll("cmdstat_|\\|.*", ""))
          .filteredOn(
              command ->
                  !command.matches("config|hello|mget|replconf")) // The test and the replicas.
          .filteredOn(
              command ->
                  !command.matches("set|pexpiretime|del|select|info")) // The key and the offset.
          .isSubsetOf("incr", "eval", "pexpireat");
      assertThat(stage.master.calls("pexpireat")).isEqualTo(count * callers.size() / 2);
      assertThat(sharedCalls(callers) - shared).isEqualTo(count * callers.size());
    }
  }

  private static long sharedCalls(List<Caller> callers) {
    return callers.stream().mapToLong(caller -> caller.counts().shared()).sum();
  }
}
