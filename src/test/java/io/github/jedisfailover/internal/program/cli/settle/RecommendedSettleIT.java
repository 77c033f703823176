package io.github.jedisfailover.internal.program.cli.settle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The recommended {@code settle} commands work as printed after all nodes have lost their state.
 */
class RecommendedSettleIT {
  private final ElectionStage stage = new ElectionStage(2);
  private final List<RedisNode> nodes = stage.group().nodes();
  private final RedisNode master = stage.group().master();

  @AfterEach
  void stop() {
    stage.close();
  }

  /** A template has replaced the configuration files, and all servers have restarted. */
  @BeforeEach
  void restartWithDataButWithoutState() {
    master.command("SET", "order", "paid");
    master.command("SAVE");
    nodes.forEach(RedisNode::kill);
    nodes.forEach(node -> node.start("--replicaof", "127.0.0.1", "1"));
  }

  @Test
  void theClientsAdviceRestoresTheGroup() {
    String[] advice = new String[1];
    try (LogLines log = LogLines.from(Level.WARN);
        RedisFailoverClient waiting = client().startTimeout(Duration.ZERO).build()) {
      await().untilAsserted(() -> advice[0] = quoted(waiting.health().reasons().toString()));
      assertThat(log.with("settle")).isNotEmpty().allMatch(line -> line.contains(advice[0]));
    }
    await()
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> client().startTimeout(Duration.ofSeconds(1)).build())
                    .hasMessageContaining(advice[0]));

    String choice = command(run(advice[0]).ends(Exit.FINE).out());
    run(choice).ends(Exit.FINE);

    try (RedisFailoverClient client = client().build()) {
      assertThat(client.getDel("order")).isEqualTo("paid");
    }
  }

  @Test
  void theCommandLineRepeatsItsConnectionOptions(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("operator"), "hush");
    for (RedisNode node : nodes) {
      node.command("ACL", "SETUSER", "operator", "on", ">hush", "~*", "&*", "+@all");
      node.command("ACL", "SETUSER", "default", "-config");
    }
    String all = String.join(",", nodes.stream().map(Object::toString).toList());
    String options =
        " -n " + all + " -m shop --user operator --password-file " + file + " --timeout 10s";

    String advice = command(run("jedis-failover doctor --sample=0" + options).out());
    assertThat(run("jedis-failover status --json" + options).out()).contains(advice);
    assertThat(command(run("jedis-failover settle" + options).ends(Exit.USAGE).err()))
        .isEqualTo(advice);
    assertThat(
            command(
                run("jedis-failover doctor --sample=0 --uri redis+failover://operator:hush@" + all)
                    .out()))
        .contains("--user operator --ask-password")
        .doesNotContain("hush");

    String choice = command(run(advice).ends(Exit.FINE).out());
    assertThat(command(run("jedis-failover settle " + master + options).ends(Exit.USAGE).err()))
        .isEqualTo(choice);
    run(choice).ends(Exit.FINE);
    assertThat(master.role()).isEqualTo("master");
  }

  private RedisFailoverClient.Builder client() {
    return stage.builder().masterName("shop");
  }

  private static String quoted(String message) {
    assertThat(message).contains("\"jedis-failover settle ");
    return message.split("\"")[1];
  }

  private static String command(String output) {
    return output
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith("jedis-failover settle"))
        .findFirst()
        .orElseThrow(() -> new AssertionError(output));
  }

  private static Printed run(String command) {
    return Printed.here(command.substring("jedis-failover ".length()).split(" "));
  }
}
