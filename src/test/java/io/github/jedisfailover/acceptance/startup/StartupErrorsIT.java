package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.EmbeddedMonitor;
import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologyView;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;

/** An ordinary configuration mistake names its cause, at once if waiting cannot help. */
@Tag("client")
class StartupErrorsIT {
  /** A client with this timeout can only fail within the default wait if it does not wait. */
  private static final Duration LONG = Duration.ofMinutes(5);

  private static final Duration SHORT = Duration.ofSeconds(3);

  private final RedisServers servers = RedisServers.open();
  private final LogLines log = LogLines.from(Level.WARN);

  /** How a client that needs no other JVM finds the master. */
  enum Mode {
    OWN_MONITOR,
    STATIC_NODES
  }

  @AfterEach
  void stop() {
    log.close();
    servers.close();
  }

  @Test
  void listenIsForgotten() {
    RedisGroup group = servers.group(1);
    NodeAddress monitor = freeAddress();

    assertThat(startFailure(observer(monitor, group.addresses()).startTimeout(SHORT)))
        .startsWith("Master group 'mymaster': no monitor reported a master within 3000 ms.")
        .contains("0 of 1 monitors are reachable (" + monitor + ": Connection refused)")
        .contains("This client runs no monitor because 'listen' is not set")
        .doesNotContain("Nodes");
    assertThat(log.with("cannot get the topology: 0 of 1 monitors"))
        .singleElement()
        .asString()
        .contains(monitor + ": Connection refused");
  }

  @Test
  void sentinelsThatAreDownGetNoAdviceAboutListen() {
    NodeAddress sentinel = freeAddress();

    assertThat(startFailure(builder().sentinels(sentinel).startTimeout(SHORT)))
        .contains("0 of 1 Sentinels are reachable (" + sentinel + ": Connection refused)")
        .doesNotContain("listen");
  }

  @Test
  void anObserverWaitsForAMonitorThatStartsLaterAndGetsItsGroupLast() throws Exception {
    RedisNode ours = servers.start();
    RedisNode other = servers.start();
    NodeAddress address = freeAddress();
    CompletableFuture<RedisFailoverClient> start =
        CompletableFuture.supplyAsync(observer(address, ours.address())::build);
    awaitMoreChecksOf(ours);

    try (EmbeddedMonitor monitor = monitor(address)) {
      watch(monitor, "other", other);
      awaitMoreChecksOf(ours);
      assertThat(start).isNotDone();
      watch(monitor, "mymaster", ours);
      try (RedisFailoverClient redis = Waits.resultOf(start)) {
        assertThat(redis.set("k", "v")).isEqualTo("OK");
      }
    }
  }

  @Test
  void aWrongMasterNameFailsAtOnceIfTheMonitorsWatchTheseNodes() {
    RedisNode node = servers.start();
    NodeAddress address = freeAddress();
    try (EmbeddedMonitor monitor = monitor(address)) {
      watch(monitor, "orders", node);

      assertThat(startFailure(observer(address, new NodeAddress("localhost", node.port()))))
          .startsWith("Master group 'mymaster': the monitors watch these nodes under another")
          .contains(address + ": knows only the master name 'orders'", "Set 'masterName'");
    }
  }

  @Test
  void aWrongMasterNameWithoutNodesListsTheKnownNames() {
    NodeAddress address = freeAddress();
    try (EmbeddedMonitor monitor = monitor(address)) {
      watch(monitor, "orders", servers.start());
      watch(monitor, "cache", servers.start());

      assertThat(startFailure(builder().sentinels(address).startTimeout(SHORT)))
          .contains("no Sentinel reported a master within 3000 ms")
          .contains(address + ": knows only the master names 'cache', 'orders'");
    }
  }

  @Test
  void aRedisPortInMonitors() {
    NodeAddress node = servers.start().address();

    assertThat(startFailure(observer(node, node)))
        .contains("cannot use any of the addresses in 'monitors'")
        .contains(node + ": a Redis server, not a monitor", "26379");
  }

  @ParameterizedTest
  @EnumSource
  void aMonitorPortInNodes(Mode mode) {
    NodeAddress address = freeAddress();
    try (EmbeddedMonitor monitor = monitor(address)) {
      watch(monitor, "mymaster", servers.start());
      String cause = address + ": a monitor or Sentinel, not a Redis server";

      assertThat(startFailure(builder(mode, address))).contains(cause, "in 'nodes'");
      awaitWarning(mode, cause);
    }
  }

  @ParameterizedTest
  @EnumSource
  void database16FailsTheStart(Mode mode) {
    NodeAddress node = servers.start().address();

    assertThat(startFailure(builder(mode, node).clientConfig(database(16))))
        .contains("database 16 does not exist on " + node, "'databases'");
    try (RedisFailoverClient redis = builder(mode, node).clientConfig(database(15)).build()) {
      assertThat(redis.set("k", "v")).isEqualTo("OK");
    }
  }

  @Test
  void database16FailsEachCallIfTheServerWasDownAtTheStart() {
    RedisNode node = servers.start();
    node.kill();
    try (RedisFailoverClient redis =
        builder(Mode.STATIC_NODES, node.address())
            .clientConfig(database(16))
            .startTimeout(Duration.ZERO)
            .build()) {
      node.start();
      String cause = "database 16 does not exist on " + node.address();

      assertThat(failure(() -> redis.set("k", "v"))).contains("SET was not sent: " + cause);
      assertThat(failure(() -> redis.get("k"))).contains("GET was not sent: " + cause);
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("alone") // It asserts elapsed time.
  void tlsAgainstAPlaintextPort(Mode mode) {
    RedisGroup group = servers.group(1);
    Duration startTimeout = Duration.ofSeconds(6);
    RedisFailoverClient.Builder builder =
        builder(mode, group.addresses()).clientConfig(tls()).startTimeout(startTimeout);

    long start = System.nanoTime();
    String message = startFailure(builder);

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(startTimeout);
    assertThat(message)
        .contains("cannot use any of the nodes", "Disable TLS")
        .contains(group.master().address() + ": the port does not use TLS, but this client does");
  }

  @Test
  void tlsAgainstAPlaintextMonitor() {
    NodeAddress address = freeAddress();
    try (EmbeddedMonitor monitor = monitor(address)) {
      watch(monitor, "mymaster", servers.start());

      assertThat(startFailure(builder().sentinels(address).sentinelClientConfig(tls())))
          .contains(address + ": the port does not use TLS, but this client does");
    }
  }

  @Test
  void plaintextAgainstATlsPort(@TempDir Path directory) {
    assumeTrue(TlsAccess.missing().isEmpty(), TlsAccess.missing());
    try (RedisServers encrypted = RedisServers.open(TlsAccess.create(directory, "ip:127.0.0.1"))) {
      NodeAddress node = encrypted.start().address();

      assertThat(startFailure(builder(Mode.OWN_MONITOR, node)))
          .contains(node + ": the port requires TLS, but this client does not use it");
      assertThat(
              startFailure(
                  builder().nodes(node, encrypted.start().address(), encrypted.start().address())))
          .contains("the port requires TLS");
      assertThat(log.with("settle")).isEmpty();
    }
  }

  @Test
  @Tag("alone") // It asserts elapsed time.
  void frozenNodesDoNotExtendTheStartTimeout() {
    RedisGroup group = servers.group(2);
    group.nodes().forEach(RedisNode::freeze);
    Duration startTimeout = Duration.ofSeconds(8);
    RedisFailoverClient.Builder builder =
        builder(Mode.STATIC_NODES, group.addresses()).startTimeout(startTimeout);

    long start = System.nanoTime();
    String message = startFailure(builder);

    assertThat(Duration.ofNanos(System.nanoTime() - start))
        .isBetween(startTimeout.minusMillis(100), startTimeout.plusSeconds(3));
    assertThat(message).doesNotContain("TLS");
    for (NodeAddress node : group.addresses()) {
      assertThat(message).containsAnyOf(node + ": no reply", node + ": Read timed out");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aMissingOrWrongPassword(Mode mode) {
    try (RedisServers guarded = RedisServers.open(Access.password("right"))) {
      NodeAddress node = guarded.start().address();
      DefaultJedisClientConfig wrong = DefaultJedisClientConfig.builder().password("hush").build();

      assertThat(startFailure(builder(mode, node)))
          .contains(node + ": NOAUTH", "Check the user and password");
      assertThat(
              startFailure(
                  builder(mode, node).clientConfig(wrong).startTimeout(Duration.ofSeconds(3))))
          .contains(node + ": WRONGPASS", "Check the user and password")
          .doesNotContain("hush");
      awaitWarning(mode, node + ": NOAUTH");
      awaitWarning(mode, node + ": WRONGPASS");
      assertThat(log.with("hush")).isEmpty();
    }
  }

  /** The server may get its password a moment later, so the client waits. */
  @Test
  void aPasswordForAServerThatHasNone() {
    RedisNode node = servers.start();
    DefaultJedisClientConfig login = DefaultJedisClientConfig.builder().password("hush").build();
    RedisFailoverClient.Builder builder =
        builder(Mode.STATIC_NODES, node.address()).clientConfig(login);

    assertThat(startFailure(builder.startTimeout(Duration.ofSeconds(3))))
        .contains("within 3000 ms", "without any password configured")
        .doesNotContain("hush");
    node.command("CONFIG", "SET", "requirepass", "hush");
    builder.startTimeout(LONG).build().close();
  }

  @ParameterizedTest
  @EnumSource
  void replicaofIsForgotten(Mode mode) {
    NodeAddress one = servers.start().address();
    NodeAddress two = servers.start().address();

    assertThat(startFailure(builder(mode, one, two).startTimeout(SHORT)))
        .contains(one + ": a master", two + ": a master")
        .contains(
            "If they are shards, build one client for each", "REPLICAOF, which deletes their data");
  }

  @ParameterizedTest
  @EnumSource
  void aWrongPortOrARedisThatIsDown(Mode mode) {
    NodeAddress node = freeAddress();

    assertThat(startFailure(builder(mode, node).startTimeout(SHORT)))
        .contains("no master found within 3000 ms", node + ": Connection refused")
        .contains("Check the addresses in 'nodes' and that Redis is running");
    awaitWarning(mode, node + ": Connection refused");
  }

  @ParameterizedTest(name = "an observer: {0}")
  @ValueSource(booleans = {false, true})
  void durableWithoutCopies(boolean observer) {
    RedisGroup group = servers.group(1);
    try (LocalMonitors monitors = LocalMonitors.start(servers, group, Stage.DOWN_AFTER)) {
      RedisFailoverClient.Builder builder =
          builder().nodes(group.addresses()).durability(Durability.ASYNC);
      try (RedisFailoverClient redis =
          (observer ? builder.monitor(monitors.observer()) : builder.monitor(monitors.first()))
              .build()) {
        String cause =
            "was not sent: a 'replicated' view of a client with durability 'async' requires 'copies' of at least 1";

        assertThat(failure(() -> redis.durable().set("k", "v"))).contains("SET " + cause);
        assertThat(failure(() -> writeInPipeline(redis))).contains("PIPELINE " + cause);
        assertThat(group.master().command("EXISTS", "k")).isEqualTo(0L);
      }
    }
  }

  @Test
  void aDurablePoolWithStaticNodes() {
    RedisNode node = servers.start();
    try (JedisFailoverPool pool =
            JedisFailoverPool.builder()
                .nodes(node.address())
                .staticNodes()
                .durability(Durability.REPLICATED)
                .callTimeout(Duration.ofSeconds(1))
                .build();
        Jedis jedis = pool.getResource()) {
      assertThat(failure(() -> jedis.set("k", "v"))).contains("no further replica is known");
      assertThat(node.command("EXISTS", "k")).isEqualTo(0L);
    }
  }

  @Test
  void aDurableWriteWaitsWhileCopiesIsRolledOut() {
    RedisGroup group = servers.group(1);
    NodeAddress first = freeAddress();
    try (LocalMonitors monitors =
            LocalMonitors.builder(servers)
                .addresses(List.of(first, freeAddress(), freeAddress()))
                .settings((config, at) -> config.copies(first.equals(at.orElse(null)) ? 1 : 0))
                .start()
                .watch(LocalMonitors.NAME, group);
        RedisFailoverClient redis =
            builder().nodes(group.addresses()).monitor(monitors.observer()).build()) {
      // The client can start before it has heard from the one monitor that has the setting.
      await()
          .untilAsserted(
              () ->
                  assertThat(failure(() -> redis.durable().within(SHORT).set("k", "v")))
                      .containsPattern("SET failed after 3\\d{3} ms")
                      .contains("might not survive a failover"));
    }
  }

  @Test
  void aCallWithoutAMasterNamesTheCauseAndWhatPreventsAFailover() {
    RedisNode node = servers.start();
    try (RedisFailoverClient redis = builder(Mode.OWN_MONITOR, node.address()).build()) {
      redis.set("k", "v");
      node.kill();

      await()
          .ignoreExceptions()
          .untilAsserted(
              () ->
                  assertThat(failure(() -> redis.within(Duration.ofMillis(500)).set("k", "w")))
                      .containsPattern("SET failed after \\d+ ms .* and was not applied: ")
                      .contains(node.address() + " is unavailable (Connection refused). ")
                      .containsIgnoringCase("no replica"));
    }
  }

  @Test
  void anInvalidConnectionNameStopsTheStart() {
    assertThatThrownBy(
            () ->
                builder(Mode.STATIC_NODES, servers.start().address())
                    .clientConfig(
                        DefaultJedisClientConfig.builder().clientName("order service").build())
                    .build()
                    .close())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("connection name", "without spaces", "'order service'");
  }

  @Test
  void nodeElectionWithoutAnyServerBlamesNeitherLagNorTheElection() {
    RedisFailoverClient.Builder builder =
        builder().nodes(freeAddress(), freeAddress(), freeAddress());
    assertThat(startFailure(builder.startTimeout(SHORT)))
        .contains("Connection refused")
        .doesNotContain("settle", "election");
    try (RedisFailoverClient redis =
        builder.startTimeout(Duration.ZERO).callTimeout(Duration.ofMillis(200)).build()) {
      await()
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> redis.get("k"))
                      .hasMessageContainingAll("no node is available", "Connection refused")
                      .hasMessageNotContaining("caught up"));
      assertThat(redis.health().reasons()).noneMatch(r -> r.contains("monitors"));
    }
    assertThat(log.with("settle")).isEmpty();
  }

  /** Multiplexing is off, so that the calls need the pool's only connection. */
  @Test
  void aPoolThatIsStillConnectingIsNotExhausted() {
    CompletableFuture<Void> connecting = new CompletableFuture<>();
    CompletableFuture<Void> proceed = new CompletableFuture<>();
    try (RedisFailoverClient redis =
        builder(Mode.STATIC_NODES, servers.start().address())
            .settings(Map.of("pool.maxTotal", "1", "sharedConnections", "off"))
            .addressMapper(
                address -> {
                  if ("slow-caller".equals(Thread.currentThread().getName())) {
                    connecting.complete(null);
                    proceed.join();
                  }
                  return address;
                })
            .build()) {
      CompletableFuture<String> first =
          CompletableFuture.supplyAsync(
              () -> redis.set("k", "v"), call -> new Thread(call, "slow-caller").start());
      try {
        await().until(connecting::isDone);
        assertThatThrownBy(() -> redis.within(Duration.ofMillis(200)).set("k", "w"))
            .isInstanceOf(MasterUnavailableException.class)
            .hasMessageNotContaining("0 in use");
      } finally {
        proceed.complete(null);
      }
      assertThat(first).succeedsWithin(Waits.DEFAULT);
    }
  }

  private static void writeInPipeline(RedisFailoverClient redis) {
    try (FailoverPipeline pipeline = redis.durable().pipelined()) {
      pipeline.set("k", "v");
      pipeline.sync();
    }
  }

  /** The client checks each node once a second while it waits. */
  private static void awaitMoreChecksOf(RedisNode node) {
    long[] polls = {0};
    long before = node.calls("info");
    await().until(() -> node.calls("info") - ++polls[0] >= before + 2);
  }

  /** The line of the component that looks for the master, not that of the failed start. */
  private void awaitWarning(Mode mode, String cause) {
    String line = mode == Mode.OWN_MONITOR ? "cannot find the master yet" : "no master is known";
    await().until(() -> log.with(line).stream().anyMatch(l -> l.contains(cause)));
  }

  private NodeAddress freeAddress() {
    return new NodeAddress(RedisServers.LOOPBACK, servers.ports().any(RedisServers.LOOPBACK));
  }

  private static RedisFailoverClient.Builder builder() {
    return RedisFailoverClient.builder().startTimeout(LONG).callTimeout(LONG);
  }

  private RedisFailoverClient.Builder builder(Mode mode, NodeAddress... nodes) {
    RedisFailoverClient.Builder builder = builder().nodes(nodes);
    return mode == Mode.STATIC_NODES
        ? builder.staticNodes()
        : builder.monitor(listening(freeAddress()));
  }

  private static RedisFailoverClient.Builder observer(NodeAddress monitor, NodeAddress... nodes) {
    return builder().nodes(nodes).monitor(MonitorConfig.builder().voters(monitor).build());
  }

  private static MonitorConfig listening(NodeAddress address) {
    return MonitorConfig.builder().voters(address).listen(address).build();
  }

  private static EmbeddedMonitor monitor(NodeAddress address) {
    return EmbeddedMonitor.start(listening(address), List.of(), FailoverMetrics.NONE);
  }

  private static void watch(EmbeddedMonitor monitor, String name, RedisNode node) {
    TopologyView view =
        monitor.watch(FailoverConfig.builder().masterName(name).nodes(node.address()).build());
    await().until(() -> view.current().master().isPresent());
  }

  private static DefaultJedisClientConfig database(int number) {
    return DefaultJedisClientConfig.builder().database(number).build();
  }

  @SuppressWarnings("deprecation") // This is what a rediss+failover URI sets.
  private static DefaultJedisClientConfig tls() {
    return DefaultJedisClientConfig.builder().ssl(true).build();
  }

  private static String startFailure(RedisFailoverClient.Builder builder) {
    return failure(() -> builder.build().close());
  }

  private static String failure(Runnable action) {
    MasterUnavailableException thrown =
        assertTimeoutPreemptively(
            Waits.DEFAULT,
            () -> catchThrowableOfType(MasterUnavailableException.class, action::run));
    assertThat(thrown).as("the exception").isNotNull();

    return thrown.getMessage();
  }
}
