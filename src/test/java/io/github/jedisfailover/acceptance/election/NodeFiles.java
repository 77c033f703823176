package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.setting;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Reads the labels of nodes, and copies the files that contain them. */
public final class NodeFiles {
  static final String CONFIGURATION = "redis.conf";
  static final String SNAPSHOT = "dump.rdb";

  private NodeFiles() {}

  /** The configuration file and the data of a node. */
  record Volume(String configuration, byte[] snapshot) {
    static Volume of(RedisNode node) throws IOException {
      node.command("SAVE");
      return new Volume(
          node.configuration(), Files.readAllBytes(directory(node).resolve(SNAPSHOT)));
    }

    void writeTo(Path directory) throws IOException {
      Files.writeString(directory.resolve(CONFIGURATION), configuration);
      Files.write(directory.resolve(SNAPSHOT), snapshot);
    }
  }

  /** The node must be running. */
  static Path directory(RedisNode node) {
    return Path.of(node.info("server").get("config_file")).getParent();
  }

  static String label(RedisNode node) {
    return Register.parse(setting(node)).label();
  }

  /** The register with which the node would restart. */
  public static Register saved(RedisNode node) {
    return Register.parse(
        node.configuration()
            .lines()
            .filter(line -> line.startsWith(Register.SETTING + " "))
            .map(line -> line.substring(Register.SETTING.length()).replace("\"", "").strip())
            .findFirst()
            .orElse(""));
  }

  /** Waits until each node has its own label, and each file has that label and all entries. */
  static void awaitLabelsSaved(RedisGroup group) {
    eventually()
        .ignoreException(JedisConnectionException.class)
        .untilAsserted(
            () -> {
              List<LabelledNode> entries = record(group.nodes().get(0)).labels();
              assertThat(entries).hasSameSizeAs(group.nodes()).allMatch(LabelledNode::saved);
              for (RedisNode node : group.nodes()) {
                String label = label(node);
                // The record can have a host name for the node, so the port identifies it.
                assertThat(entries)
                    .as("the entry for the label '%s' of %s", label, node)
                    .anyMatch(e -> e.id().equals(label) && e.address().port() == node.port());
                Register file = saved(node);
                assertThat(file.label()).as("the label in the file of %s", node).isEqualTo(label);
                assertThat(file.record()).extracting(ElectionRecord::labels).isEqualTo(entries);
              }
            });
  }
}
