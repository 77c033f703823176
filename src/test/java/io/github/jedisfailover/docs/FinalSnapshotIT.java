package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.DefaultServer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With the settings of the manual, a server stops without a snapshot or a lost write. */
@Tag("deploy")
class FinalSnapshotIT {
  /** Applies the page's replacement for Redis 6.2. */
  static String forDefaultServer(String settings) {
    return DefaultServer.isRedis6()
        ? settings.replace("shutdown-on-sigterm nosave", "save \"\"")
        : settings;
  }

  @Test
  void aServerKeepsItsWritesWithoutAFinalSnapshot() {
    String block =
        PageCommands.blocks().stream()
            .filter(b -> b.page().endsWith("redis-conf.md") && b.text().startsWith("appendonly"))
            .findFirst()
            .orElseThrow()
            .text();
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start("--appendonly", "yes");
      node.command("CONFIG", "SET", "save", "3600 1"); // The test kit removes Redis' default.
      node.command("SET", "order", "1");
      forDefaultServer(block)
          .lines()
          .map(line -> Stream.of(("SET " + line).split(" ")).map(word -> word.replace("\"", "")))
          .forEach(words -> node.command("CONFIG", words.toArray(String[]::new)));

      long pid = Long.parseLong(node.info("server").get("process_id"));
      ProcessHandle.of(pid).orElseThrow().destroy();
      await().until(() -> !node.isAlive());

      assertThat(node.output()).contains("ready to exit").doesNotContain("final RDB snapshot");
      assertThat(node.start("--appendonly", "yes").command("GET", "order")).isEqualTo("1");
    }
  }
}
