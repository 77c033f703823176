package io.github.jedisfailover.internal.discovery.port;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Configs;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** The port protects its users although its client's topology still shows a healthy master. */
@NullMarked
class OutdatedTopologyIT {
  private static final String LOOKUP = "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster";

  private final RedisServers servers = RedisServers.open();
  private final RedisNode master = servers.start();
  private final int number = servers.ports().any(RedisServers.LOOPBACK);
  private final ManualSource source = new ManualSource();
  private final SentinelPort port =
      SentinelPort.open(
          () -> Configs.of(master.address()),
          MonitorConfig.builder().sentinelPort(RedisServers.LOOPBACK + ":" + number).build(),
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
    await("longer than the probe's timeout").during(Duration.ofSeconds(6)).until(this::isNamed);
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

  @Test
  void aMasterThatRunsALongScriptIsNamed() throws IOException {
    accept();
    master.command("CONFIG", "SET", "lua-time-limit", "5500");
    try (Socket script = send(master.port(), "EVAL 'while true do end' 0")) {
      await().during(Duration.ofSeconds(7)).until(this::isNamed);
      assertThat(script.getInputStream().available()).isZero();
    } finally {
      master.kill();
    }
  }

  @Test
  void theProcessInUseIsNamedAlthoughTheClientHasLostSightOfIt() {
    accept();

    port.follow(
        new TopologySnapshot(
            new TopologySnapshot.Version(1, 2),
            List.of(new NodeView(master.address(), NodeRole.MASTER, false, true, false))));
    assertThat(isNamed()).isTrue();
    source.trouble = Readiness.UNCONFIRMED;
    follow(MasterProcess.HELD);
    assertThat(isNamed()).isTrue();

    master.kill();
    master.start();
    assertThat(isNamed()).isFalse();
  }

  @Test
  void lookupsWaitAtTheStartAndLaterRequestsKeepTheirOrder() throws IOException {
    try (Socket address = send(number, LOOKUP);
        Socket replicas = send(number, "SENTINEL SLAVES mymaster")) {
      assertWaits(address);
      address.getOutputStream().write("PING\r\nQUIT\r\n".getBytes(US_ASCII));
      assertWaits(replicas);

      accept();

      assertThat(address.getInputStream().readAllBytes())
          .asString(US_ASCII)
          .endsWith(master.port() + "\r\n+PONG\r\n+OK\r\n");
      assertThat(replicas.getInputStream().readNBytes(2)).asString(US_ASCII).isEqualTo("*0");
    }
  }

  @Test
  void aWaitingLookupDelaysNoOtherAndEndsWithItsConnection() throws IOException {
    follow(MasterProcess.HELD);
    try (Jedis other = new Jedis(RedisServers.LOOPBACK, number, 0);
        Socket staying = send(number, LOOKUP)) {
      assertWaits(staying);
      try (Socket leaving = send(number, LOOKUP)) {
        assertWaits(leaving);
        assertThat(other.sentinelReplicas("mymaster")).isEmpty();
        assertThat(other.sentinelGetMasterAddrByName("unknown")).isNull();
        await().until(() -> other.info("clients").contains("connected_clients:3"));
      }
      await().until(() -> other.info("clients").contains("connected_clients:2"));
      assertWaits(staying);
    }
  }

  @Test
  void aLookupOfReplicasDoesNotQueryTheMaster() {
    accept();
    long before = master.calls("hello");
    try (Jedis sentinel = new Jedis(RedisServers.LOOPBACK, number, 0)) {
      for (int i = 0; i < 100; i++) {
        sentinel.sentinelReplicas("mymaster");
      }
    }
    assertThat(master.calls("hello") - before).isLessThan(100);
  }

  private static Socket send(int to, String request) throws IOException {
    Socket socket = new Socket(RedisServers.LOOPBACK, to);
    socket.getOutputStream().write((request + "\r\n").getBytes(US_ASCII));
    return socket;
  }

  private static void assertWaits(Socket socket) throws IOException {
    socket.setSoTimeout(300);
    assertThatThrownBy(socket.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
    socket.setSoTimeout((int) Waits.DEFAULT.toMillis());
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
      sentinel.clientSetname("sentinel-00000000-test"); // A monitor's lookup does not wait.
      return sentinel.sentinelGetMasterAddrByName("mymaster") != null;
    }
  }
}
