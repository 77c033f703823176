package io.github.jedisfailover.acceptance.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Protocol.Command;

/** Node election with one address uses that server, unless it belongs to a group. */
class SingleServerIT {
  private static final String REFUSED = "cannot be the only address in 'nodes', because ";
  private static final String STATE =
      new Register(Register.Kind.READABLE, "", "id", 1, 1, null).text();

  private final RedisServers servers = RedisServers.open();
  private final RedisNode server = servers.start();

  @AfterEach
  void close() {
    servers.close();
  }

  /** Returns a production configuration. The server does not know the monitor's user. */
  private static String uri(RedisNode node) {
    return "redis+failover://"
        + node.address()
        + "?masterName=orders&downAfter=5s&copies=1&restartGrace=1s&monitorUser=monitor&monitorPassword=secret";
  }

  private RedisFailoverClient.Builder builder() {
    return RedisFailoverClient.builder()
        .uri(uri(server))
        .startTimeout(Waits.DEFAULT)
        .callTimeout(Waits.DEFAULT);
  }

  private RedisFailoverClient.Builder withoutPermissions(String protocol) {
    server.command("ACL", "SETUSER", "app", "on", ">secret", "~*", "+@all", "-@dangerous");
    return builder().settings(Map.of("user", "app", "password", "secret", "protocol", protocol));
  }

  private static void awaitHealth(RedisFailoverClient client, HealthStatus status, String reason) {
    await()
        .untilAsserted(
            () -> {
              HealthReport health = client.health();
              assertThat(health.status()).as("%s", health).isEqualTo(status);
              assertThat(health.reasons().toString())
                  .contains(reason)
                  .doesNotContain("monitor", "settle");
            });
  }

  private static void assertRefused(RedisFailoverClient.Builder builder, String reason) {
    assertThatThrownBy(builder::build)
        .isInstanceOf(MasterUnavailableException.class)
        .hasMessageContaining(REFUSED + reason);
  }

  @Test
  void warnsOnceAndStoresNoElectionState() {
    Object configuration = server.command("CONFIG", "GET", Register.SETTING);
    try (LogLines log = LogLines.from(Level.WARN);
        RedisFailoverClient client = builder().build()) {
      client.set("key", "value");

      assertThat(client.get("key")).isEqualTo("value");
      assertThat(client.health().status()).isEqualTo(HealthStatus.UP);
      assertThat(client.dump()).contains("a single server");
      assertThat(log.with("")).singleElement().asString().contains("no failover is possible");
      assertThat(client.keys("*"))
          .filteredOn(key -> !key.startsWith("jedis-failover-sent-"))
          .containsExactly("key");
      assertThat(server.command("CONFIG", "GET", Register.SETTING)).isEqualTo(configuration);
      assertThat(server.info("commandstats").keySet())
          .noneMatch(name -> name.matches(".*(publish|subscribe|slaveof|rewrite|config.set)"));
      assertThatThrownBy(client::switchover)
          .isInstanceOf(SwitchoverFailedException.class)
          .hasMessageContaining("only address");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"resp2", "resp3"})
  void needsNoAdministrativePermission(String protocol) {
    try (RedisFailoverClient client = withoutPermissions(protocol).build()) {
      assertThat(client.incr("key")).isEqualTo(1);
      assertThat(client.get("key")).isEqualTo("1");
      Object connection = client.executeCommand(new CommandArguments(Command.CLIENT).add("ID"));
      assertThat(client.executeCommand(new CommandArguments(Command.CLIENT).add("ID")))
          .isEqualTo(connection);
      awaitHealth(client, HealthStatus.UP, "");
    }
  }

  @Test
  void worksWithoutTheConfigCommand() {
    RedisNode managed = servers.start("--rename-command", "CONFIG", "hidden");
    try (RedisFailoverClient client = builder().nodes(managed.address()).build()) {
      assertThat(client.incr("key")).isEqualTo(1);
      awaitHealth(client, HealthStatus.UP, "");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"replica", "lowestLatency", "master"})
  void servesTheReadsOfEveryPolicy(String policy) {
    server.command("SET", "key", "value");
    Map<String, String> settings = Map.of("readFrom", policy);
    try (RedisFailoverClient client = builder().settings(settings).build();
        JedisFailoverPool pool =
            JedisFailoverPool.builder().uri(uri(server)).settings(settings).build();
        Jedis jedis = pool.getResource()) {
      assertThat(client.get("key")).isEqualTo("value");
      assertThat(client.scan("0").getResult()).containsExactly("key");
      assertThat(jedis.get("key")).isEqualTo("value");
      client.settings().consistency(Consistency.EVENTUAL);
      assertThat(client.get("key")).isEqualTo("value");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"FENCED", "REPLICATED"})
  void durableWritesFailWithTheReason(Durability durability) {
    try (RedisFailoverClient client = builder().durability(durability).build();
        JedisFailoverPool pool =
            JedisFailoverPool.builder().uri(uri(server)).durability(durability).build()) {
      List<Runnable> writes =
          List.of(
              () -> client.incr("key"),
              () -> {
                try (var pipeline = client.pipelined()) {
                  pipeline.incr("key");
                  pipeline.sync();
                }
              },
              () -> {
                try (var transaction = client.multi()) {
                  transaction.incr("key");
                  transaction.exec();
                }
              },
              () -> {
                try (Jedis jedis = pool.getResource()) {
                  jedis.incr("key");
                }
              });
      for (Runnable write : writes) {
        assertThatThrownBy(write::run)
            .isInstanceOf(MasterUnavailableException.class)
            .hasMessageContainingAll("was not sent", "'nodes' has only one address");
      }
      assertThat(client.get("key")).isNull();
    }
  }

  @Test
  void theCacheAndSubscriptionsSurviveALateStartAndARestart() throws Exception {
    server.kill();
    List<String> messages = new CopyOnWriteArrayList<>();
    JedisPubSub listener =
        new JedisPubSub() {
          @Override
          public void onMessage(String channel, String message) {
            messages.add(message);
          }
        };
    try (RedisFailoverClient client =
        builder().startTimeout(Duration.ZERO).settings(Map.of("cache.enabled", "true")).build()) {
      Thread subscriber = new Thread(() -> client.subscribe(listener, "news"));
      subscriber.start();
      for (String value : List.of("first", "second")) {
        server.kill();
        awaitHealth(client, HealthStatus.DOWN, "Connection refused");
        server.start();
        awaitHealth(client, HealthStatus.UP, "");
        client.set("key", value);
        long hits = client.getCache().getStats().getHitCount();
        await()
            .until(
                () ->
                    value.equals(client.get("key"))
                        && client.getCache().getStats().getHitCount() > hits);
        await().until(() -> client.publish("news", value) == 1 && messages.contains(value));
      }
      listener.unsubscribe();
      subscriber.join(Waits.DEFAULT.toMillis());
    }
  }

  @Test
  void theStartWaitsForTheServerAndAFrozenServerIsDown() throws Exception {
    server.kill();
    assertThatThrownBy(builder().startTimeout(Duration.ofMillis(300))::build)
        .hasMessageContaining("that Redis is running");
    CompletableFuture<RedisFailoverClient> starting =
        CompletableFuture.supplyAsync(builder()::build);
    server.start();
    try (RedisFailoverClient client = Waits.resultOf(starting)) {
      server.freeze();
      awaitHealth(client, HealthStatus.DOWN, "No failover is possible");
      server.thaw();
      assertThat(client.incr("key")).isEqualTo(1);
    }
  }

  @Test
  void worksWithTls(@TempDir Path directory) {
    String missing = TlsAccess.missing();
    assumeTrue(missing.isEmpty(), missing);
    TlsAccess tls = TlsAccess.create(directory, "dns:localhost,ip:127.0.0.1");
    try (RedisServers secure = RedisServers.open(tls);
        RedisFailoverClient client =
            builder()
                .nodes(new NodeAddress("localhost", secure.start().port()))
                .clientConfig(tls.client().build())
                .build()) {
      assertThat(client.incr("key")).isEqualTo(1);
      awaitHealth(client, HealthStatus.UP, "");
    }
  }

  @Test
  void aNewConnectionCanKillASlowScript() throws IOException {
    server.command("CONFIG", "SET", "lua-time-limit", "10");
    try (RedisFailoverClient client = builder().settings(Map.of("protocol", "resp2")).build();
        Socket other = new Socket(server.address().host(), server.port())) {
      other
          .getOutputStream()
          .write("EVAL 'while true do end' 0\r\n".getBytes(StandardCharsets.US_ASCII));
      awaitHealth(client, HealthStatus.DOWN, "BUSY");
      assertThat(client.scriptKill("key")).isEqualTo("OK");
      assertThat(client.incr("key")).isEqualTo(1);
    }
  }

  @Test
  void aWrongPasswordStopsTheStart() {
    assertThatThrownBy(
            builder().settings(Map.of("user", "app", "password", "wrong", "startTimeout", "3s"))
                ::build)
        .hasMessageContaining("WRONGPASS");
  }

  @Test
  void refusesTheMembersOfAGroup() {
    server.command("CONFIG", "SET", Register.SETTING, STATE);
    assertRefused(builder(), "it holds the election state");

    RedisNode master = servers.start();
    server.replicaOf(master);
    await().until(() -> server.isInSyncWith(master.address()));
    assertRefused(builder(), "it is a replica of " + master.address());
    assertRefused(withoutPermissions("resp2"), "it is a replica");
    master.command("CONFIG", "SET", Register.SETTING, STATE);
    assertRefused(builder().nodes(master.address()), "it holds the election state");
  }

  @Test
  void aBackupIsNoReplica() throws IOException {
    try (Socket backup = new Socket(server.address().host(), server.port())) {
      backup.getOutputStream().write("SYNC\r\n".getBytes(StandardCharsets.US_ASCII));
      await().until(() -> server.info("replication").containsKey("slave0"));
      try (RedisFailoverClient client = builder().build()) {
        assertThat(client.incr("key")).isEqualTo(1);
      }
    }
  }

  /** The periodic check keeps its connection to the first server, as behind a load balancer. */
  @ParameterizedTest
  @CsvSource({
    "off,resp2,write",
    "on,resp3,write",
    "off,resp3,read",
    "off,resp2,subscribe",
    "off,resp2,block"
  })
  void checksEveryNewConnection(String shared, String protocol, String call) {
    RedisNode member = servers.start("--" + Register.SETTING, STATE);
    AtomicInteger port = new AtomicInteger(server.port());
    try (RedisFailoverClient client =
        balanced(port)
            .settings(
                Map.of(
                    "sharedConnections",
                    shared,
                    "protocol",
                    protocol,
                    "retry.maxAttempts",
                    "1",
                    "callTimeout",
                    "2s"))
            .build()) {
      port.set(member.port());
      assertThatThrownBy(
              () -> {
                switch (call) {
                  case "write" -> client.incr("key");
                  case "read" -> client.get("key");
                  case "block" -> client.blpop(1, "key");
                  default -> client.subscribe(new JedisPubSub() {}, "news");
                }
              })
          .hasMessageContaining(REFUSED + "it holds the election state");
      assertThat(member.info("commandstats").keySet())
          .noneMatch(name -> name.matches("cmdstat_(incr|get|blpop|subscribe)"));
    }
  }

  private RedisFailoverClient.Builder balanced(AtomicInteger port) {
    return builder().addressMapper(address -> new HostAndPort(address.getHost(), port.get()));
  }

  @Test
  void refusesASecondServerBehindOneAddressUntilTheFirstHasStopped() throws Exception {
    RedisNode second = servers.start();
    AtomicInteger port = new AtomicInteger(server.port());
    try (RedisFailoverClient client = balanced(port).build()) {
      port.set(second.port());
      CompletableFuture<Long> write = CompletableFuture.supplyAsync(() -> client.incr("key"));
      awaitHealth(client, HealthStatus.DOWN, REFUSED + "it leads to several servers");
      assertThat(write).isNotDone();
      server.kill();
      assertThat(Waits.resultOf(write)).isEqualTo(1);
    }
  }

  private RedisNode attachReplica() {
    RedisNode replica = servers.start();
    replica.replicaOf(server);
    await().until(() -> replica.isInSyncWith(server.address()));
    return replica;
  }

  @Test
  void aReplicaOnlyDegradesHealth() {
    NodeAddress named = new NodeAddress("localhost", server.port());
    try (LogLines log = LogLines.from(Level.WARN);
        RedisFailoverClient client = builder().nodes(named).build()) {
      RedisNode replica = attachReplica();
      awaitHealth(client, HealthStatus.DEGRADED, "has the replicas [" + replica.address());
      assertThat(client.incr("key")).isEqualTo(1);
      assertThat(client.get("key")).isEqualTo("1");
      await().until(() -> server.calls("pubsub") + server.calls("pubsub|numsub") > 3);
      assertThat(log.with("has the replicas")).hasSize(1);
      try (RedisFailoverClient restarted = builder().build()) {
        assertThat(restarted.incr("key")).isEqualTo(2);
      }

      Printed.here("status", "--uri", uri(server));
      Printed.here("doctor", "--sample=0", "--uri", uri(server));
      assertThat(server.calls("subscribe")).as("a subscriber would count as a monitor").isZero();

      replica.kill();
      awaitHealth(client, HealthStatus.UP, "");
    }
  }

  @ParameterizedTest
  @CsvSource({"__sentinel__:hello,resp2", "__jedis_failover__:leader,resp3"})
  void aReplicaWithAMonitorStopsTheClient(String channel, String protocol) {
    String reason = "it has the replicas [" + attachReplica().address() + "] and monitors";
    try (RedisFailoverClient client = builder().settings(Map.of("protocol", protocol)).build()) {
      client.incr("key");
      try (Jedis monitor = new Jedis(server.address().host(), server.port())) {
        monitor.sendCommand(Command.SUBSCRIBE, channel);
        await().until(() -> client.health().status() == HealthStatus.DOWN);
        client.settings().callTimeout(Duration.ofMillis(100));
        assertThatThrownBy(() -> client.incr("key")).hasMessageContaining(REFUSED + reason);
        assertThatThrownBy(() -> client.get("key")).hasMessageContaining(REFUSED + reason);
        assertRefused(builder(), reason);
      }
      client.settings().callTimeout(Waits.DEFAULT);
      assertThat(client.incr("key")).isEqualTo(2);
    }
  }

  @Test
  void aReplicaStopsOnlyTheStartIfMonitorsCannotBeCounted() {
    server.command("ACL", "SETUSER", "app", "on", ">secret", "~*", "+@all", "-pubsub");
    Map<String, String> login = Map.of("user", "app", "password", "secret");
    try (RedisFailoverClient client = builder().settings(login).build()) {
      String replicas = "has the replicas [" + attachReplica().address() + "]";
      awaitHealth(client, HealthStatus.DEGRADED, replicas);
      server.command("CLIENT", "KILL", "USER", "app");
      assertThat(client.get("key")).isNull();
      awaitHealth(client, HealthStatus.DEGRADED, replicas);

      assertRefused(builder().settings(login), "it " + replicas + " and denies PUBSUB NUMSUB");
      try (RedisFailoverClient lazy =
          builder().settings(login).startTimeout(Duration.ZERO).build()) {
        await().until(() -> lazy.health().reasons().toString().contains("+pubsub|numsub"));
        assertThat(lazy.health().status()).isEqualTo(HealthStatus.DOWN);
      }
    }
  }

  @Test
  void nodesCanChangeOnlyToAnotherSingleAddress() {
    RedisNode other = servers.start();
    other.command("SET", "key", "other");
    try (RedisFailoverClient client = builder().build()) {
      assertThatThrownBy(() -> client.settings().nodes(server.address(), other.address()))
          .hasMessageContaining("nodes must remain one address");
      assertThat(client.settings().nodes()).containsExactly(server.address());
      client.settings().nodes(other.address());
      await().until(() -> "other".equals(client.get("key")));
    }
  }

  @Test
  void theCommandLineDoesNotExpectALeader() {
    assertThat(Printed.here("status", "--uri", uri(server)).ends(0).out())
        .contains("single server without failover");
    assertThat(Printed.here("doctor", "--sample=0", "--uri", uri(server)).ends(1).out())
        .contains("no-replica")
        .doesNotContain("no-leader", "settle", "answer-refused");
    assertThat(Printed.here("switchover", "--uri", uri(server)).err())
        .contains("single server")
        .doesNotContain("settle");
  }

  @Test
  void theTestKitStartsAndHealsASingleServer() {
    try (ReplicatedRedis redis =
            ReplicatedRedis.builder().election(ElectionMode.NODES).replicas(0).start();
        RedisFailoverClient client = RedisFailoverClient.builder().uri(redis.uri()).build()) {
      redis.killMaster();
      redis.heal();
      redis.freezeMaster();
      redis.heal();
      redis.flushAll();
      assertThat(client.incr("key")).isEqualTo(1);
    }
  }
}
