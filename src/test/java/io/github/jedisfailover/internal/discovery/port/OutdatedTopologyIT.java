package io.github.jedisfailover.internal.discovery.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.discovery.BuiltInSource;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** The port protects its users although its client's topology still shows a healthy master. */
@NullMarked
class OutdatedTopologyIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisNode master = servers.start();
  private final int number = servers.ports().any(RedisServers.LOOPBACK);
  private final Source source = new Source();
  private final SentinelPort port =
      SentinelPort.open(
          () -> FailoverConfig.builder().nodes(master.address()).build(),
          MonitorConfig.builder()
              .election(ElectionMode.NODES)
              .sentinelPort(RedisServers.LOOPBACK + ":" + number)
              .build(),
          source);

  @AfterEach
  void stop() {
    port.close();
    servers.close();
  }

  @Test
  void aRestartedMasterIsWithheldUntilItIsAccepted() {
    accept();

    master.kill();
    master.start();

    assertThat(isNamed()).isFalse();
    accept();
  }

  @Test
  void aDemotedMasterIsWithheldAtOnce() {
    accept();

    master.command(
        "REPLICAOF", RedisServers.LOOPBACK, "" + servers.ports().any(RedisServers.LOOPBACK));

    assertThat(isNamed()).isFalse();
  }

  @Test
  void aHeldMasterIsWithheldAlthoughItAnswers() {
    accept();

    follow(MasterProcess.HELD);

    assertThat(isNamed()).isFalse();
  }

  @Test
  void aBusyMasterIsNamedUntilItsProcessExits() {
    accept();

    master.freeze();
    assertThat(isNamed()).isTrue();

    master.kill();
    await().until(() -> !isNamed());
  }

  @Test
  void thisLibraryGetsTheAcceptedRunIdInstead() {
    String runId = master.info("server").get("run_id");
    accept();
    master.kill();
    master.start();

    try (Jedis sentinel = new Jedis(RedisServers.LOOPBACK, number)) {
      sentinel.clientSetname("observer");
      assertThat(sentinel.sentinelMaster("mymaster")).containsEntry("usable-runid", runId);
    }
  }

  @Test
  void aUserWithoutInfoStillFindsTheMaster() {
    MasterProcess process = MasterProcess.of(master.info("server").get("run_id"));
    master.command("ACL", "SETUSER", "default", "-info");

    follow(process);

    await().until(this::isNamed);
  }

  private void accept() {
    follow(MasterProcess.of(master.info("server").get("run_id")));
    await().until(this::isNamed);
  }

  private void follow(MasterProcess process) {
    source.process = process;
    port.follow(
        new TopologySnapshot(
            new TopologySnapshot.Version(1, 1), List.of(NodeView.master(master.address()))));
  }

  private boolean isNamed() {
    try (Jedis sentinel = new Jedis(RedisServers.LOOPBACK, number, 0)) {
      return sentinel.sentinelGetMasterAddrByName("mymaster") != null;
    }
  }

  /** A source that notices nothing. */
  private static final class Source implements BuiltInSource {
    private MasterProcess process = MasterProcess.HELD;

    @Override
    public MasterProcess masterProcess() {
      return process;
    }

    @Override
    public Opinions opinions() {
      return Opinions.ofSingleServer("");
    }

    @Override
    public void start(Consumer<TopologySnapshot> sink) {}

    @Override
    public void hint(NodeAddress node) {}

    @Override
    public void close() {}
  }
}
