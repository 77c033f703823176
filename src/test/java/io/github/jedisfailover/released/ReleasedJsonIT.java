package io.github.jedisfailover.released;

import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The command line's {@code --json} output still has every released field. */
@NeedsRedis7("room for the history of the master")
class ReleasedJsonIT {
  private static final String NOBODY = "127.0.0.1:1";
  private static final Set<String> KEYED_BY_ADDRESS =
      Set.of("status.election.registers", "status.election.saved");

  private final Facts facts = new Facts();

  @Test
  void fieldsAreKept() {
    try (RedisServers servers = RedisServers.open()) {
      monitored(servers, servers.group(1));
      promotedManually(servers.group(1));
      settled(servers, servers.group(1));
    }
    withNodeElection();
    ReleasedList.of("json").check(facts);
  }

  private void monitored(RedisServers servers, RedisGroup group) {
    try (LocalMonitors monitors =
        LocalMonitors.start(servers, group, Duration.ofSeconds(2)).awaitVotes()) {
      monitors.awaitAgreement(group, group.master());
      String one = monitors.addresses().get(0).toString();
      call("status", "-s", one + "," + NOBODY, "-n", NOBODY);
      call("doctor", "-s", one, "--sample", "0");
      call("switchover", "-s", one);
      call("switchover", "-s", one, "--to", NOBODY);
    }
  }

  private void withNodeElection() {
    try (ElectionStage stage = new ElectionStage(2)) {
      stage.awaitHealthy(stage.client(Map.of("downAfter", "30s", "unreachableAfter", "20s")));
      RedisNode master = stage.group().master();
      awaitStatusField(master, "status.election.settings.downAfter");
      call("settle", "-n", master.toString());
      call("pause", "-n", master.toString());
      call("resume", "-n", master.toString());
      await("a switchover")
          .until(() -> Printed.here("switchover", "-n", master.toString()).status() == 0);
      awaitStatusField(master, "status.election.history.epoch");
      RedisNode diverged = stage.servers().start("--rename-command", "FLUSHALL", "");
      RedisNode successor = stage.group().master();
      diverged.replicaOf(successor);
      await("a verdict about the replica")
          .until(
              () -> {
                successor.command("FLUSHALL");
                call("status", "-n", successor.toString());
                return facts.hold("status.nodes.verdict");
              });
    }
  }

  private void awaitStatusField(RedisNode node, String field) {
    await(field)
        .until(
            () -> {
              call("status", "-n", node.toString());
              return facts.hold(field);
            });
  }

  /** The new master lacks a key of the old one, so {@code settle} also reports a saved file. */
  private void settled(RedisServers servers, RedisGroup group) {
    try (LocalMonitors monitors =
        LocalMonitors.start(servers, group, Duration.ofSeconds(30)).awaitVotes()) {
      monitors.awaitAgreement(group, group.master());
      String voter = monitors.addresses().get(0).toString();
      group.master().command("SET", "key", "value");
      RedisNode restored = servers.start();
      restored.command("SET", "restored", "value");
      String directory = servers.scratch("saved").toString();
      call("settle", "-s", voter, "-n", NOBODY);
      call("settle", restored.toString(), "-s", voter, "--save-to", directory);
    }
  }

  /** Promotes a replica while the master is down, so that the output has {@code gapNotMeasured}. */
  private void promotedManually(RedisGroup group) {
    RedisNode master = group.master();
    RedisNode replica = group.replicas().get(0);
    master.kill();
    await("the replica has noticed")
        .atMost(Duration.ofSeconds(30))
        .until(() -> !replica.isInSyncWith(master.address()));
    call("promote", replica.toString(), "-n", replica.toString());
  }

  private void call(String command, String... arguments) {
    String[] all = new String[arguments.length + 2];
    all[0] = command;
    all[1] = "--json";
    System.arraycopy(arguments, 0, all, 2, arguments.length);
    fields(command, Printed.here(all).json());
  }

  private void fields(String path, JsonElement value) {
    if (value.isJsonArray()) {
      value.getAsJsonArray().forEach(part -> fields(path, part));
    } else if (value.isJsonObject() && !KEYED_BY_ADDRESS.contains(path)) {
      JsonObject object = value.getAsJsonObject();
      for (String name : object.keySet()) {
        facts.add(path + "." + name);
        fields(path + "." + name, object.get(name));
      }
    }
  }
}
