package io.github.jedisfailover.internal.program.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** No lookup returns nil while a killed master restarts and loads its data. */
@NullMarked
class LookupsDuringRestartIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(0);
  private final RedisNode master = group.master();

  @AfterEach
  void stop() {
    servers.close();
  }

  @Test
  void atAVoter() {
    try (LocalMonitors monitors = LocalMonitors.start(servers, group, Waits.DEFAULT)) {
      monitors.awaitVotes();
      restartDuringLookups(monitors.addresses().get(0).port());
    }
  }

  @Test
  void atTheStandaloneMonitor(@TempDir Path directory) throws IOException {
    int port = servers.ports().any(RedisServers.LOOPBACK);
    Files.writeString(
        directory.resolve("s.conf"),
        "port %d%nsentinel monitor mymaster 127.0.0.1 %d 1%n".formatted(port, master.port()));
    try (SentinelProgram monitor =
        SentinelProgram.start(SentinelProgram.ours(), directory, "s.conf")) {
      monitor.awaitPong(port);
      restartDuringLookups(port);
    }
  }

  private void restartDuringLookups(int port) {
    master.command(
        "EVAL", "for i = 1, 2000 do redis.call('SET', 'a-key-of-some-length:' .. i, i) end", "0");
    master.command("SAVE");
    try (Jedis client = new Jedis(RedisServers.LOOPBACK, port, 0);
        Jedis observer = new Jedis(RedisServers.LOOPBACK, port, 0)) {
      observer.clientSetname("observer");
      await().until(() -> isAccepted(observer));

      master.kill();
      CompletableFuture<?> loaded =
          CompletableFuture.runAsync(
              () ->
                  master.start(
                      "--key-load-delay",
                      "1000",
                      "--loading-process-events-interval-bytes",
                      "1024"));
      try {
        await()
            .pollInterval(Duration.ofMillis(100))
            .until(
                () -> {
                  boolean held = "".equals(observer.sentinelMaster("mymaster").get("usable-runid"));
                  List<String> address = client.sentinelGetMasterAddrByName("mymaster");
                  assertThat(address).contains("" + master.port());
                  assertThat(!held || isAccepted(observer))
                      .as("the named process is accepted")
                      .isTrue();
                  return loaded.isDone() && isAccepted(observer);
                });
      } finally {
        loaded.join();
      }
    }
  }

  private boolean isAccepted(Jedis observer) {
    return master
        .info("server")
        .getOrDefault("run_id", "?")
        .equals(observer.sentinelMaster("mymaster").get("usable-runid"));
  }
}
