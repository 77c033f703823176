package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.RealSentinel;
import io.github.jedisfailover.testsupport.RealSentinels;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** The read-only Sentinel port of a client that uses node election. */
@NullMarked
class SentinelPortIT {
  private static final String NAME = "mymaster";

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();
  private final NodeAddress port = freeAddress();

  @AfterEach
  void stop() {
    stage.close();
  }

  @Test
  void itAnswersDiscoveryAndProbes() {
    NodeAddress peer = freeAddress();
    stage.awaitHealthy(open(Map.of("sentinelPort.peers", List.of(port, peer))));
    RedisNode master = group.master();

    try (Jedis sentinel = connect()) {
      assertThat(lookUp()).isEqualTo(master.address());
      assertThat(sentinel.sentinelMasters())
          .singleElement()
          .satisfies(
              fields ->
                  assertThat(fields)
                      .containsEntry("name", NAME)
                      .containsEntry("flags", "master")
                      .containsEntry("runid", master.info("server").get("run_id"))
                      .containsEntry("num-other-sentinels", "1"));
      assertThat(sentinel.sentinelReplicas(NAME))
          .allMatch(fields -> "slave".equals(fields.get("flags")))
          .map(fields -> fields.get("name"))
          .containsExactlyInAnyOrderElementsOf(
              group.replicas().stream().map(r -> r.address().toString()).toList());
      assertThat(sentinel.sentinelSentinels(NAME))
          .map(fields -> fields.get("name"))
          .containsExactly(peer.toString());
      assertThat(sentinel.sentinelGetMasterAddrByName("other")).isNull();
      assertThat(sentinel.info())
          .contains("redis_mode:sentinel", "status=ok,address=" + master.address() + ",slaves=2");
    }
    assertThat(ask("ROLE")).isEqualTo(List.of("sentinel", List.of(NAME)));
    awaitQuorum();

    group.replicas().forEach(RedisNode::kill);
    eventually()
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> ask("SENTINEL CKQUORUM " + NAME))
                    .hasMessageStartingWith("NOFAILOVER "));
  }

  @Test
  void itChangesNothingAndGivesNoVote() {
    stage.awaitHealthy(open(Map.of()));
    RedisNode master = group.master();

    for (String command :
        List.of(
            "SENTINEL FAILOVER mymaster",
            "SENTINEL SWITCHOVER mymaster",
            "SENTINEL SETTLE mymaster 127.0.0.1 " + master.port(),
            "SENTINEL SET mymaster quorum 2",
            "SENTINEL MONITOR other 127.0.0.1 " + master.port() + " 1",
            "SENTINEL REMOVE mymaster",
            "SENTINEL RESET *",
            "SENTINEL FLUSHCONFIG",
            "SENTINEL CONFIG SET announce-port 1",
            "PUBLISH __sentinel__:hello text",
            "ACL SETUSER default off",
            "CLIENT KILL TYPE pubsub",
            "SHUTDOWN")) {
      assertThatThrownBy(() -> ask(command), command)
          .hasMessageContainingAll("read-only", "jedis-failover switchover");
    }
    assertThatThrownBy(
            () -> ask("SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 " + master.port() + " 0 *"))
        .hasMessageContaining("has no vote");
    assertThat(ask("SENTINEL CONFIG GET announce-port")).isEqualTo(List.of("announce-port", "0"));
    assertThat(lookUp()).isEqualTo(master.address());
  }

  @Test
  void itPublishesTheSuccessorOfAFrozenMaster() {
    stage.awaitHealthy(open(Map.of()));
    RedisNode old = group.master();
    assertThat(lookUp()).isEqualTo(old.address());
    List<String> events = subscribe();

    old.freeze();
    RedisNode master = group.awaitMasterOtherThan(old);

    String switched =
        "+switch-master mymaster 127.0.0.1 %d 127.0.0.1 %d".formatted(old.port(), master.port());
    eventually().untilAsserted(() -> assertThat(events).contains(switched));
    assertThat(lookUp()).isEqualTo(master.address());
  }

  /** Without the replicas there is no leader that could replace the master or accept it. */
  @Test
  void itWithholdsARestartedMaster() {
    stage.awaitHealthy(open(Map.of()));
    RedisNode master = group.master();
    assertThat(lookUp()).isEqualTo(master.address());
    List<String> events = subscribe();
    group.replicas().forEach(RedisNode::freeze);

    master.kill();
    assertThat(lookUp()).isNull();
    master.start();

    assertThat(master.role()).isEqualTo("master");
    assertThat(lookUp()).isNull();
    try (Jedis sentinel = connect()) {
      assertThat(sentinel.sentinelMaster(NAME)).containsEntry("flags", "s_down,master");
      assertThat(sentinel.info("sentinel")).contains("status=sdown");
    }
    eventually()
        .untilAsserted(
            () -> assertThat(events).contains("+sdown master mymaster 127.0.0.1 " + master.port()));
  }

  @Test
  void itServesWhileTheClientStartsAndAnnouncesTheFirstMaster() {
    RedisNode master = group.master();
    group.nodes().forEach(RedisNode::freeze);
    open(Map.of("startTimeout", "0s"));

    assertThat(ask("PING")).isEqualTo("PONG");
    assertThat(lookUp()).isNull();
    assertThat(ask("SENTINEL MASTERS")).isEqualTo(List.of());
    assertThatThrownBy(() -> ask("SENTINEL CKQUORUM " + NAME))
        .hasMessageContaining("has not found the master yet");

    List<String> events = subscribe();
    group.nodes().forEach(RedisNode::thaw);
    String first = "+switch-master mymaster 127.0.0.1 %1$d 127.0.0.1 %1$d".formatted(master.port());
    eventually().untilAsserted(() -> assertThat(events).contains(first));
  }

  @Test
  void thisLibraryFollowsThePortsButGetsNoLease() {
    NodeAddress second = freeAddress();
    RedisFailoverClient lost = stage.client(Map.of("sentinelPort.listen", second));
    RedisFailoverClient staying = open(Map.of());
    stage.awaitHealthy(lost, staying);
    try (RedisFailoverClient observer =
        RedisFailoverClient.builder()
            .masterName(NAME)
            .sentinels(port, second)
            .callTimeout(Waits.DEFAULT)
            .startTimeout(Waits.DEFAULT)
            .build()) {
      observer.set("key", "before");
      group.awaitReplicated();
      assertThatThrownBy(observer::switchover).hasMessageContaining("jedis-failover switchover");
      lost.close();
      eventually().until(() -> ElectionStage.leads(staying));
      RedisNode old = group.master();

      old.kill();
      RedisNode master = group.awaitMasterOtherThan(old);

      assertThat(observer.setGet("key", "after")).isEqualTo("before");
      assertThat(master.command("GET", "key")).isEqualTo("after");
    }
    try (RedisFailoverClient fenced =
        RedisFailoverClient.builder()
            .masterName(NAME)
            .sentinels(port)
            .durability(Durability.FENCED)
            .settings(Map.of("callTimeout", "2s"))
            .startTimeout(Waits.DEFAULT)
            .build()) {
      assertThatThrownBy(() -> fenced.set("key", "fenced"))
          .isInstanceOf(MasterUnavailableException.class)
          .hasMessageContainingAll("was not applied", "too few monitors");
    }
  }

  @Test
  void aClientThatNeverLeadsOpensThePortToo() {
    RedisFailoverClient leader = stage.client();
    stage.awaitHealthy(leader);
    open(Map.of("mayLead", false));

    leader.switchover();

    NodeAddress master = group.master().address();
    eventually().until(() -> master.equals(lookUp()));
  }

  @Test
  void theListenersPasswordAndLimitsApply() {
    RedisFailoverClient client =
        open(Map.of("listener.requirePass", "port-secret", "listener.maxClients", 1));

    try (Jedis sentinel = connect()) {
      assertThatThrownBy(sentinel::sentinelMasters).hasMessageStartingWith("NOAUTH");
      sentinel.auth("port-secret");
      assertThat(sentinel.info("clients")).contains("maxclients:1\r\n");
    }
    assertThat(client.dump())
        .contains("sentinelPort.listen " + port, "listener.requirePass set")
        .doesNotContain("port-secret");
  }

  @Test
  void aSingleServerIsReportedByItsMappedAddress() {
    RedisNode server = stage.servers().start();
    NodeAddress announced = freeAddress();
    open(Map.of("nodes", announced, "addressMap", announced + "=" + server.address()));

    eventually().until(() -> server.address().equals(lookUp()));
  }

  @Test
  void aPortThatIsInUseIsReportedAndAClosedOneIsFree() throws IOException {
    RedisFailoverClient first = open(Map.of());
    assertThatIllegalStateException()
        .isThrownBy(() -> open(Map.of()))
        .withMessageContainingAll(
            "Sentinel port", port + " is already in use", "sentinelPort.listen");
    RedisNode master = group.master();

    try (Jedis sentinel = connect()) {
      sentinel.ping();
      first.close();
      assertThatThrownBy(sentinel::ping).isInstanceOf(JedisConnectionException.class);
    }

    new ServerSocket(port.port(), 1, InetAddress.getByName(port.host())).close();
    eventually()
        .untilAsserted(
            () ->
                assertThat(master.command("CLIENT", "LIST"))
                    .asString()
                    .doesNotContain("name=sentinel-port"));
  }

  @Test
  void aFullPortWarnsOnce() throws IOException {
    open(Map.of("listener.maxClients", 1));
    try (LogLines log = LogLines.from(Level.WARN);
        Jedis first = connect()) {
      first.ping();
      for (int i = 0; i < 3; i++) {
        try (Socket rejected = new Socket(port.host(), port.port())) {
          assertThat(rejected.getInputStream().read()).isEqualTo('-');
        }
      }
      assertThat(log.with("Raise 'listener.maxClients'")).hasSize(1);
    }
  }

  @Test
  void onlyThisLibrarySeesAReplicaThatIsNotAnnounced() {
    List<RedisNode> replicas = group.replicas();
    replicas.get(0).command("CONFIG", "SET", "replica-announced", "no");
    stage.awaitHealthy(open(Map.of()));

    try (Jedis sentinel = connect()) {
      eventually()
          .untilAsserted(
              () ->
                  assertThat(sentinel.sentinelReplicas(NAME))
                      .map(fields -> fields.get("name"))
                      .containsExactly(replicas.get(1).address().toString()));
      sentinel.clientSetname("observer");
      assertThat(sentinel.sentinelReplicas(NAME)).hasSize(2);
    }
  }

  @Test
  void theQuorumCheckFailsUntilAMigrationHasEnded() {
    assumeTrue(RealSentinel.version().isPresent(), "skipped: no redis-sentinel installed");
    try (RealSentinels sentinels = RealSentinels.start(stage.servers(), group, "", Waits.DEFAULT)) {
      RedisFailoverClient client = open(Map.of());
      eventually().until(() -> client.dump().contains("election: suspended") && lookUp() != null);

      assertThatThrownBy(() -> ask("SENTINEL CKQUORUM " + NAME), "beside %s", sentinels.addresses())
          .hasMessageContainingAll("NOFAILOVER", "To finish a migration");
    }
    awaitQuorum();
    assertThat(ElectionStage.record(group.master()).confirmed()).isTrue();
  }

  private void awaitQuorum() {
    eventually()
        .ignoreExceptionsInstanceOf(JedisDataException.class)
        .until(() -> ask("SENTINEL CKQUORUM " + NAME).toString().startsWith("OK "));
  }

  private NodeAddress freeAddress() {
    return new NodeAddress(
        RedisServers.LOOPBACK, stage.servers().ports().any(RedisServers.LOOPBACK));
  }

  private RedisFailoverClient open(Map<String, ?> settings) {
    Map<String, Object> all = new HashMap<>(settings);
    all.put("sentinelPort.listen", port);
    return stage.client(all);
  }

  private Jedis connect() {
    return new Jedis(port.host(), port.port(), (int) Waits.DEFAULT.toMillis());
  }

  private Object ask(String command) {
    String[] words = command.split(" ");
    try (Jedis sentinel = connect()) {
      return SafeEncoder.encodeObject(
          sentinel.sendCommand(
              () -> SafeEncoder.encode(words[0]), Arrays.copyOfRange(words, 1, words.length)));
    }
  }

  private @Nullable NodeAddress lookUp() {
    try (Jedis sentinel = connect()) {
      sentinel.clientSetname("sentinel-00000000-test"); // A monitor's lookup does not wait.
      List<String> address = sentinel.sentinelGetMasterAddrByName(NAME);
      return address == null ? null : NodeAddress.parse(String.join(":", address));
    }
  }

  /** Collects all events until the port closes. */
  private List<String> subscribe() {
    List<String> events = new CopyOnWriteArrayList<>();
    JedisPubSub subscriber =
        new JedisPubSub() {
          @Override
          public void onPMessage(String pattern, String channel, String message) {
            events.add(channel + " " + message);
          }
        };
    Thread thread =
        new Thread(
            () -> {
              try (Jedis sentinel = connect()) {
                sentinel.psubscribe(subscriber, "*");
              } catch (JedisConnectionException e) {
                events.add("closed");
              }
            });
    thread.setDaemon(true);
    thread.start();
    eventually().until(subscriber::isSubscribed);
    return events;
  }
}
