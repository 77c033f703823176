package io.github.jedisfailover.internal.client.pool;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.client.pool.connection.CommandListener;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testsupport.Configs;
import io.github.jedisfailover.testsupport.TcpServer;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;

/**
 * The fake master withholds all replies until it is queried for its run ID. A handshake that does
 * not pipeline that query would hang.
 */
class RunIdGateTest {
  private static final MasterProcess ITSELF = MasterProcess.of("abc");

  private final AtomicInteger asked = new AtomicInteger();
  private volatile String runId = "abc";
  private TcpServer server;
  private NodeAddress address;
  private NodePools pools;
  private long sequence;
  private NodePool master;

  @BeforeEach
  void start() {
    server = new TcpServer(this::serve);
    address = server.address();
    ResolvedConfig config =
        Configs.of(address)
            .with(
                draft ->
                    draft.clientConfig(
                        DefaultJedisClientConfig.builder().serverDefaultProtocol().build()));
    pools =
        new NodePools(
            config,
            config.clientConfig(),
            MonotonicClock.SYSTEM,
            FailoverMetrics.NONE,
            (n, c) -> {},
            CommandListener.NOBODY);
    master = apply(NodeView.master(address));
  }

  private NodePool apply(NodeView node) {
    TopologySnapshot.Version version = new TopologySnapshot.Version(0, ++sequence);
    return pools.apply(new TopologySnapshot(version, List.of(node))).get(address);
  }

  /** Buffers all replies until the client sends {@code INFO server}. */
  private void serve(Socket client) {
    StringBuilder replies = new StringBuilder();
    boolean known = false;
    try (client;
        BufferedReader in =
            new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1))) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.equals("server")) {
          asked.incrementAndGet();
          String info = "run_id:" + runId + "\r\n";
          replies.append("$%d\r\n%s\r\n".formatted(info.length(), info));
          known = true;
        } else if (line.equals("CLIENT") || line.equals("replication")) {
          replies.append("+OK\r\n");
        }
        if (known) {
          client.getOutputStream().write(replies.toString().getBytes(ISO_8859_1));
          replies.setLength(0);
        }
      }
    } catch (IOException e) {
      return; // The client closed the connection.
    }
  }

  @AfterEach
  void stop() {
    pools.close();
    server.close();
  }

  @Test
  void theRunIdQueryIsPipelinedWithTheHandshake() {
    pools.use(ITSELF);
    master.borrow().close();
    assertThat(asked).hasValue(1);
  }

  @Test
  void aMismatchedRunIdIsNotQueriedAgainUntilTheExpectedOneChanges() {
    pools.use(MasterProcess.of("gone"));
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(master::borrow).isInstanceOf(LeaseFailedException.class);
      pools.use(MasterProcess.of("gone"));
    }
    assertThat(asked).hasValue(1);
    pools.use(ITSELF);
    master.borrow().close();
    assertThat(asked).hasValue(2);
  }

  @Test
  void borrowingFailsWithoutAQueryWhileTheMasterIsWithheld() {
    pools.use(ITSELF);
    master.borrow().close();
    pools.use(MasterProcess.HELD);
    assertThatThrownBy(master::borrow).isInstanceOf(LeaseFailedException.class);
    assertThat(asked).hasValue(1);
  }

  @Test
  void onlyAnotherRunIdIsReportedAsARestart() {
    pools.use(MasterProcess.HELD);
    assertThatThrownBy(master::borrow)
        .rootCause()
        .hasMessageContaining("have not confirmed")
        .hasMessageNotContaining("restarted");

    pools.use(MasterProcess.of("former"));
    assertThatThrownBy(master::borrow).rootCause().hasMessageContaining("has restarted");
  }

  /** The new master's run ID is announced before the former master's pool is retired. */
  @Test
  void aRunIdMismatchAtTheFormerMasterDoesNotBlockTheNewMaster() {
    pools.use(MasterProcess.of("next"));
    assertThatThrownBy(master::borrow).isInstanceOf(LeaseFailedException.class);
    runId = "next";
    apply(NodeView.replica(address));
    apply(NodeView.master(address)).borrow().close();
    assertThat(asked).hasValue(2);
  }

  @Test
  void aPoolIsOutdatedOnceNoMonitorAcceptsItsFirstProcess() {
    RunIdGate moved = new RunIdGate();
    moved.update(MasterProcess.of("old"));
    moved.update(new MasterProcess(true, Set.of("old", "new")));
    assertThat(moved.isOutdated()).isFalse();

    moved.update(MasterProcess.of("new"));
    assertThat(moved.isOutdated()).isTrue();
    assertThat(moved.next().isOutdated()).isFalse();
  }
}
