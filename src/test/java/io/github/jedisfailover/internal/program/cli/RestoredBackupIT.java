package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the procedure on the Operations page for restoring a backup on a separate server. */
class RestoredBackupIT {
  @ParameterizedTest(name = "on 6.2: {0}")
  @ValueSource(booleans = {false, true})
  void settleRestoresAnOlderSnapshotAndSavesTheNewerData(boolean older) throws IOException {
    try (RedisServers servers = older ? RedisServers.carried() : RedisServers.open()) {
      RedisGroup group = servers.group(2);
      RedisNode old = group.master();
      Path files = servers.scratch("saved");
      try (LocalMonitors monitors =
              Readiness.await(group, LocalMonitors.start(servers, group, Duration.ofSeconds(1)));
          RedisFailoverClient client = client(monitors, group)) {
        monitors.awaitAgreement(group, old);
        client.set("price", "10");
        Path backup = files.resolve("backup.rdb");
        old.command("SAVE");
        Files.copy(snapshot(old), backup);
        client.set("price", "0"); // This simulates a faulty release.
        client.set("late", "x");
        group.awaitReplicated();

        RedisNode restored = servers.start();
        Path place = snapshot(restored);
        restored.kill();
        Files.copy(backup, place, StandardCopyOption.REPLACE_EXISTING);
        restored.start();
        assertThat(restored.command("GET", "price")).isEqualTo("10");

        String voter = monitors.addresses().get(0).toString();
        JsonObject done =
            Printed.here("settle", "" + restored, "-s", voter, "--save-to", "" + files, "--json")
                .ends(Exit.FINE)
                .json();
        assertThat(done.getAsJsonArray("saved")).hasSize(1);
        assertThat(done.getAsJsonArray("notFollowing")).isEmpty();
        assertThat(client.get("price")).isEqualTo("10");
        assertThat(client.exists("late")).isFalse();

        Printed.here("switchover", "--to", "" + old, "-s", voter).ends(Exit.FINE);
        restored.kill();
        client.set("price", "11");
        assertThat(old.command("MGET", "price", "late")).isEqualTo(Arrays.asList("11", null));
        group.awaitInSync(old);
      }
    }
  }

  private static RedisFailoverClient client(LocalMonitors monitors, RedisGroup group) {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .nodes(group.addresses())
        .monitor(monitors.observer())
        .readFrom(ReadFrom.MASTER)
        .callTimeout(Waits.DEFAULT)
        .build();
  }

  private static Path snapshot(RedisNode node) {
    List<?> directory = (List<?>) node.command("CONFIG", "GET", "dir");
    return Path.of(directory.get(1).toString(), "dump.rdb");
  }
}
