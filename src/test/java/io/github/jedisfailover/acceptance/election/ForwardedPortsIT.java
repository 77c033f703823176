package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.election.NodeFiles.awaitLabelsSaved;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.ForwardedPorts;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client that reaches the nodes through forwarded ports leads a group that another founded. */
class ForwardedPortsIT {
  /** A replica tries once a second. The leader must notice, and then waits five seconds. */
  private static final int FAILED_ATTEMPTS = 18;

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();
  private final ForwardedPorts ports = new ForwardedPorts(group);
  private RedisFailoverClient visitor;

  @BeforeEach
  void letTheVisitorLead() {
    try (RedisFailoverClient founder = stage.client()) {
      stage.awaitHealthy(founder);
      awaitLabelsSaved(group);
      visitor = stage.builder().nodes(ports.addresses()).build();
    }
    stage.awaitHealthy(visitor);
  }

  @AfterEach
  void close() {
    try (stage;
        ports) {
      if (visitor != null) {
        visitor.close();
      }
    }
  }

  @Test
  void aFailoverKeepsTheRecordedAddresses() {
    RedisNode old = group.master();
    visitor.set("key", "kept");
    group.awaitReplicated();

    old.kill();
    RedisNode master = group.awaitMasterOtherThan(old);
    old.start();
    stage.awaitHealthy(visitor);

    assertThat(visitor.setGet("key", "from the visitor")).isEqualTo("kept");
    assertThat(visitor.topology().current().nodes())
        .map(node -> node.address())
        .containsExactlyInAnyOrder(ports.addresses());
    assertThat(record(master).master()).isEqualTo(master.address());
    assertThat(record(master).nodes()).containsExactlyInAnyOrder(group.addresses());
    assertNoNodeWasGivenAForwardedPort();

    visitor.close();
    ports.close();
    RedisFailoverClient resident = stage.client();
    stage.awaitHealthy(resident);
    assertThat(resident.get("key")).isEqualTo("from the visitor");
  }

  /** On the replica's host, the visitor's port can belong to an unrelated server. */
  @Test
  void aReplicaThatLosesItsLinkIsNotGivenAForwardedPort() {
    RedisNode replica = group.replicas().get(0);
    long before = attempts(replica).size();

    replica.command("CONFIG", "SET", "masterauth", "not yet set on the master");
    replica.command("CLIENT", "KILL", "TYPE", "master");
    eventually().until(() -> attempts(replica).size() >= before + FAILED_ATTEMPTS);

    assertNoNodeWasGivenAForwardedPort();
  }

  private void assertNoNodeWasGivenAForwardedPort() {
    for (RedisNode node : group.nodes()) {
      assertThat(attempts(node))
          .as("masters of %s", node)
          .filteredOn(master -> !CoreAction.Detach.NOBODY.equals(master))
          .isSubsetOf(group.addresses());
    }
    assertThat(group.replicas()).allSatisfy(node -> assertThat(attempts(node)).isNotEmpty());
  }

  /** The addresses of the node's attempts to connect to a master, from its log. */
  private static List<NodeAddress> attempts(RedisNode node) {
    return node.output()
        .lines()
        .filter(line -> line.matches(".* (Rec|C)onnecting to (MASTER|PRIMARY) \\S+:\\d+.*"))
        .map(line -> NodeAddress.parse(line.replaceFirst(".* to \\w+ (\\S+:\\d+).*", "$1")))
        .toList();
  }
}
