package io.github.jedisfailover.internal.client.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.settings.ClientSettings;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.client.pool.connection.CommandListener;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testsupport.Configs;
import io.github.jedisfailover.testsupport.TcpServer;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;

/** Two listeners that accept and never answer; connections without and with a handshake. */
class WarmUpTest {
  private static final DefaultJedisClientConfig NO_HANDSHAKE =
      DefaultJedisClientConfig.builder()
          .serverDefaultProtocol()
          .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
          .build();

  private static final Duration CALL = Waits.NEVER_EXPIRES;

  private final DaemonThreads threads = new DaemonThreads("warm-up-test");
  private final TcpServer one = new TcpServer(WarmUpTest::answerPings);
  private final TcpServer two = new TcpServer(WarmUpTest::answerPings);
  private NodePools pools;
  private long sequence;

  /** A pool validates a connection that was idle for a while. */
  private static void answerPings(Socket client) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      if (line.equals("PING")) {
        client.getOutputStream().write("+PONG\r\n".getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  @AfterEach
  void stop() {
    pools.close();
    one.close();
    two.close();
    threads.close();
  }

  private void open(Map<String, ?> settings) {
    ResolvedConfig made =
        Configs.of(settings, one.address())
            .with(draft -> draft.clientConfig(NO_HANDSHAKE).set(ClientSettings.CALL_TIMEOUT, CALL));
    pools =
        new NodePools(
            made,
            made.clientConfig(),
            MonotonicClock.SYSTEM,
            FailoverMetrics.NONE,
            (n, c) -> {},
            CommandListener.NOBODY);
    pools.start(threads);
  }

  private NodePool master(TcpServer node) {
    TopologySnapshot.Version version = new TopologySnapshot.Version(0, ++sequence);
    NodeView view = NodeView.master(node.address());
    return pools.apply(new TopologySnapshot(version, List.of(view))).get(node.address());
  }

  private static void use(NodePool pool, int connections) {
    List<NodeConnection> lent = Stream.generate(pool::borrow).limit(connections).toList();
    lent.forEach(Connection::close);
  }

  @Test
  void asManyAreOpenedAsTheOldMasterHad() {
    open(Map.of());
    NodePool old = master(one);
    assertThat(old.jedisPool().getNumIdle()).isZero();
    use(old, 3);
    NodePool next = master(two);
    await().until(() -> next.jedisPool().getNumIdle() == 3);
    use(next, 5);
    assertThat(next.jedisPool().getCreatedCount()).isEqualTo(5);
  }

  @Test
  void notMoreThanSet() {
    open(Map.of("warmConnections", 2));
    use(master(one), 5);
    NodePool next = master(two);
    await().until(() -> next.jedisPool().getNumIdle() == 2);
    use(next, 5);
    assertThat(next.jedisPool().getCreatedCount()).isEqualTo(5);
  }

  @Test
  void noneIfSoSet() {
    open(Map.of("warmConnections", 0));
    use(master(one), 5);
    NodePool next = master(two);
    use(next, 1);
    assertThat(next.jedisPool().getCreatedCount()).isEqualTo(1);
  }

  /** The callers find out for themselves: they are not held back for the time-out. */
  @Test
  @Tag("slow") // It asserts elapsed time, because warmTimeout cannot exceed the default wait.
  void aNodeThatRefusesHoldsNobodyBack() {
    open(Map.of("warmTimeout", Duration.ofMinutes(1)));
    use(master(one), 5);
    two.close();
    NodePool next = master(two);
    assertThat(assertTimeoutPreemptively(Duration.ofSeconds(30), () -> reason(next)))
        .isEqualTo(LeaseFailedException.Reason.CONNECT);
  }

  /** Logging in takes until the socket time-out, which is longer than a test lasts. */
  @Test
  void aNodeThatIsSilentHoldsNobodyBackForLong() {
    open(Map.of("warmTimeout", Duration.ofMillis(100)));
    use(master(one), 5);
    pools.configure(
        Configs.of(Map.of("warmTimeout", "100ms"), one.address()),
        DefaultJedisClientConfig.builder()
            .socketTimeoutMillis((int) Waits.NEVER_EXPIRES.toMillis())
            .build());
    NodePool next = master(two);
    threads.start("caller", () -> reason(next));
    int ahead = 4;
    int watch = 1;
    await().until(() -> two.accepted() == ahead + watch + 1);
  }

  private static LeaseFailedException.Reason reason(NodePool pool) {
    try (Connection connection = pool.borrow()) {
      throw new AssertionError("lent " + connection);
    } catch (LeaseFailedException e) {
      return e.reason();
    }
  }
}
