package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code settle} suggests after servers with {@code copies} have restarted from their AOF. */
class SettleAfterRestartIT {
  private static final String[] OPTIONS = {"--appendonly", "yes", "--replicaof", "127.0.0.1", "1"};

  private final RedisServers servers = RedisServers.open();

  /** The master has the highest address, so that the order of the nodes does not favor it. */
  private final List<RedisNode> nodes =
      Stream.generate(() -> servers.start(OPTIONS))
          .limit(3)
          .sorted(Comparator.comparing(RedisNode::address))
          .toList();

  private final RedisNode master = nodes.get(2);

  @BeforeEach
  void writeAndSaveLabels() {
    master.promote();
    nodes.subList(0, 2).forEach(node -> node.replicaOf(master));
    RedisGroup group = new RedisGroup(nodes);
    group.awaitInSync(master);
    try (RedisFailoverClient client =
        RedisFailoverClient.builder()
            .nodes(group.addresses())
            .settings(Map.of("copies", "1", "durability", "replicated"))
            .build()) {
      client.set("order", "paid");
      group.awaitReplicated();
      await().until(() -> nodes.stream().allMatch(n -> n.configuration().contains("-node=")));
      await().until(() -> nodes.stream().allMatch(SettleAfterRestartIT::hasCompleteFile));
    }
  }

  private static boolean hasCompleteFile(RedisNode node) {
    Map<String, String> info = node.info("persistence");
    return "0".equals(info.get("aof_rewrite_in_progress"))
        && "0".equals(info.get("aof_rewrite_scheduled"));
  }

  @AfterEach
  void close() {
    servers.close();
  }

  @Test
  void suggestsTheLastMasterUnlessItsDataCannotBeTrusted() {
    restart(List.of(master, nodes.get(0)));
    assertThat(settle("").out())
        .as("a replica that has kept running may have more than the master's file")
        .contains("settle " + master, "settle " + nodes.get(1));

    restart(nodes);
    assertThat(settle("").out())
        .containsIgnoringWhitespaces(master + " is the last recorded master. Choose it")
        .contains("settle " + master)
        .doesNotContain("settle " + nodes.get(0), "settle " + nodes.get(1));
    assertThat(settle(" --json").json().get("lastMaster").getAsString()).isEqualTo("" + master);
    assertThat(suggested()).containsExactly("" + master);

    master.promote();
    master.command("FLUSHALL");
    assertThat(suggested()).containsExactly("" + nodes.get(0), "" + nodes.get(1));
  }

  @Test
  void doesNotSuggestAStrangerAtTheLastMastersAddress() {
    restart(nodes);
    master.command("CONFIG", "SET", Register.SETTING, "");
    master.promote();
    master.command("SET", "order", "foreign");

    assertThat(settle("").out())
        .doesNotContain("settle " + master, "is the last recorded master")
        .containsIgnoringWhitespaces(master + " is not suggested")
        .containsIgnoringWhitespaces("The last master was at " + master)
        .contains("settle " + nodes.get(0), "settle " + nodes.get(1));
  }

  private static void restart(List<RedisNode> restarted) {
    restarted.forEach(RedisNode::kill);
    restarted.forEach(node -> node.start(OPTIONS));
    await()
        .until(
            () ->
                restarted.stream().allMatch(n -> "0".equals(n.info("persistence").get("loading"))));
  }

  private List<String> suggested() {
    return settle(" --json").json().getAsJsonArray("suggested").asList().stream()
        .map(JsonElement::getAsString)
        .toList();
  }

  private Printed settle(String options) {
    String all = nodes.stream().map(Object::toString).collect(Collectors.joining(","));
    return Printed.here(("settle --timeout 10s -n " + all + options).split(" ")).ends(Exit.FINE);
  }
}
