package io.github.jedisfailover.injected;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/** The scenarios of {@link OutOfMemoryIT}. A {@link WeavingLoader} must load this class. */
public final class OutOfMemoryScenarios implements AutoCloseable {
  private enum Point {
    START_THREAD("base.runtime.DaemonThreads.start"),
    CHECK_TIMEOUT("client.pool.socket.WatchedSocket.closeIfDue"),
    APPLY_TOPOLOGY("client.pool.NodePools.apply"),
    CLOSE_POOL("client.pool.Retirement.close"),
    BORROW("client.pool.NodeConnectionFactory.activateObject"),
    RETURN("client.pool.NodeConnectionFactory.passivateObject"),
    CUT_CONNECTIONS("client.pool.connection.LiveConnections.cutAll"),
    START_SHARED("client.pool.Multiplexing.start"),
    SERVE_SHARED("client.pool.multiplex.SharedConnection.serve"),
    FLUSH_CACHE("client.cache.EntryStore.flush"),
    TRACK_KEYS("client.cache.TrackingLoop.sendHeartbeats"),
    RESOLVE("monitor.embedded.SeedWatch.resolve"),
    END_STEP("monitor.election.ElectionHealth.report"),
    ABANDON("monitor.election.Participant.abandon"),
    SUBSCRIBE("monitor.link.ElectionLinks.subscribe"),
    RECEIVE("monitor.link.ElectionSubscription.received"),
    OFFER_TOPOLOGY("discovery.election.ElectionLease.offer"),
    OBSERVE("discovery.observer.ObserverRounds.run"),
    CONFIRM("discovery.port.MasterConfirmation.passes"),
    ACCEPT("monitor.listener.RespListener.accept"),
    OPEN_LINK("monitor.LinkSet.open"),
    SEND("monitor.link.CommandLink.carryOut"),
    PERSIST("monitor.core.state.CoreState.persist"),
    STORE("monitor.ActionRouter.store");

    final String method;

    Point(String method) {
      this.method = "io.github.jedisfailover.internal." + method;
    }
  }

  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(2);
  private final RedisNode master = group.master();
  private final List<Exhaustion> faults = new ArrayList<>();

  public OutOfMemoryScenarios() {
    Awaitility.setDefaultTimeout(Waits.DEFAULT); // This class loader has its own Awaitility.
  }

  static List<String> points() {
    return Stream.of(Point.values()).map(point -> point.method).toList();
  }

  /** A write to a stalled master still times out. */
  public void timeouts() {
    try (RedisFailoverClient client = client(Map.of("sharedConnections", "off"))) {
      failTwice(Point.CHECK_TIMEOUT);
      await().until(() -> client.incr("n") > 0 && areOvercome());
      master.command("CLIENT", "PAUSE", "600000", "WRITE");
      assertThatThrownBy(
              () -> Waits.resultOf(CompletableFuture.supplyAsync(() -> client.incr("n"))))
          .hasCauseInstanceOf(OutcomeUnknownException.class);
    }
  }

  /** The only participant leads again, although its recovery fails too. */
  public void election() {
    failTwice(Point.SUBSCRIBE);
    try (RedisFailoverClient client = client(Map.of())) {
      failTwice(Point.END_STEP, Point.ABANDON, Point.RESOLVE, Point.RECEIVE);
      await().until(this::areOvercome);
      Readiness.await(group, client);
      failOver(client);
    }
  }

  /** A topology that the client could not take is not issued again by a heartbeat. */
  public void lostTopology() {
    try (RedisFailoverClient client = client(Map.of())) {
      failTwice(Point.OFFER_TOPOLOGY, Point.APPLY_TOPOLOGY, Point.CLOSE_POOL);
      failOver(client);
    }
  }

  /** Voters replace the master, and an observer follows them. */
  public void voters() {
    failTwice(Point.OPEN_LINK, Point.SEND, Point.ACCEPT, Point.OBSERVE);
    try (LocalMonitors monitors = monitors();
        RedisFailoverClient client =
            RedisFailoverClient.builder()
                .masterName(LocalMonitors.NAME)
                .startTimeout(Waits.DEFAULT)
                .nodes(group.addresses())
                .monitor(monitors.observer())
                .build()) {
      failTwice(Point.STORE, Point.APPLY_TOPOLOGY);
      failOver(client);
    }
  }

  /** The vote of a failed step is kept, and is stored before it is revealed. */
  public void vote() {
    try (LocalMonitors monitors = monitors();
        Jedis voter =
            new Jedis(
                monitors.addresses().get(0).host(),
                monitors.addresses().get(0).port(),
                (int) Waits.DEFAULT.toMillis())) {
      String first = "a".repeat(40);
      failTwice(Point.PERSIST, Point.STORE);
      assertThat(requestVote(voter, first)).isEqualTo(first);
      assertThat(areOvercome()).as("the vote is stored").isTrue();
      assertThat(requestVote(voter, "b".repeat(40))).isEqualTo(first);
    }
  }

  private String requestVote(Jedis voter, String candidate) {
    List<?> reply =
        (List<?>)
            voter.sendCommand(
                Protocol.Command.SENTINEL,
                "is-master-down-by-addr",
                master.address().host(),
                String.valueOf(master.port()),
                "7",
                candidate);
    return SafeEncoder.encode((byte[]) reply.get(1));
  }

  /** The entries of a lost connection get no invalidations, and must not outlast it. */
  public void cache() {
    try (RedisFailoverClient client =
        client(Map.of("cache.enabled", "true", "readFrom", "masterPreferred"))) {
      client.set("order", "paid");
      await().until(() -> "paid".equals(client.get("order")) && client.getCache().getSize() == 1);
      failTwice(Point.FLUSH_CACHE);
      fail(Point.TRACK_KEYS, "ha-.*", 0);
      master.command("CLIENT", "KILL", "TYPE", "normal");
      master.command("SET", "order", "sent");
      await().until(this::areOvercome);
      assertThat(client.get("order")).isEqualTo("sent");
    }
  }

  /** The connection is opened again if its thread cannot start, or fails. */
  public void sharedConnection() {
    fail(Point.START_THREAD, "ha-starter", 2);
    failTwice(Point.SERVE_SHARED);
    try (RedisFailoverClient client = client(Map.of())) {
      await()
          .ignoreExceptionsInstanceOf(JedisException.class)
          .until(() -> client.incr("n") > 0 && areOvercome());
    }
  }

  /** A caller that cannot request the shared connection does not keep later ones from doing so. */
  public void sharedConnectionRequest() {
    try (RedisFailoverClient client = client(Map.of())) {
      fail(Point.SERVE_SHARED, "ha-.*", 0);
      failCall(client, Point.START_SHARED);
      await().until(() -> client.incr("n") > 0 && areOvercome());
    }
  }

  /** Commons Pool counts a connection as in use for good if lending or returning it fails. */
  public void pool() {
    try (RedisFailoverClient client =
        client(Map.of("sharedConnections", "off", "pool.maxTotal", "1"))) {
      failTwice(Point.APPLY_TOPOLOGY, Point.CUT_CONNECTIONS);
      for (Point point : List.of(Point.BORROW, Point.RETURN)) {
        Object id = client.executeCommand(new CommandArguments(Protocol.Command.CLIENT).add("ID"));
        failCall(client, point);
        assertThat(client.incr(point.name())).isOne();
        try (Jedis admin = new Jedis(master.address().host(), master.port())) {
          await().until(() -> !admin.clientList().contains("id=" + id + " "));
        }
      }
    }
  }

  private static void failCall(RedisFailoverClient client, Point point) {
    Exhaustion fault =
        new Exhaustion(point.method, Pattern.quote(Thread.currentThread().getName()), 1);
    try (fault) {
      if (point == Point.RETURN) {
        assertThat(client.incr("n")).as("the reply has arrived").isPositive();
      } else {
        assertThatThrownBy(() -> client.incr("n")).isInstanceOf(OutOfMemoryError.class);
      }
    }
  }

  /** The port still accepts connections and confirms the master. */
  public void sentinelPort() {
    int port = servers.ports().any("127.0.0.1");
    try (RedisFailoverClient client = client(Map.of("sentinelPort.listen", "127.0.0.1:" + port))) {
      String name = client.health().masterName();
      failTwice(Point.ACCEPT, Point.CONFIRM);
      await()
          .ignoreExceptionsInstanceOf(JedisException.class)
          .untilAsserted(
              () -> {
                try (Jedis sentinel = new Jedis("127.0.0.1", port)) {
                  assertThat(sentinel.sentinelGetMasterAddrByName(name))
                      .contains(String.valueOf(master.port()));
                  assertThat(areOvercome()).isTrue();
                }
              });
    }
  }

  /** Health names the threads that do not recover, until they do. */
  public void health() {
    try (RedisFailoverClient client = client(Map.of())) {
      fail(Point.END_STEP, "ha-.*", Integer.MAX_VALUE);
      fail(Point.CHECK_TIMEOUT, "ha-.*", Integer.MAX_VALUE);
      await()
          .untilAsserted(
              () -> {
                client.incr("n");
                assertThat(String.join(" ", client.health().reasons()))
                    .contains(
                        "-election keeps failing (java.lang.OutOfMemoryError",
                        "-timeouts keeps failing");
              });
      assertThat(client.health().status()).isEqualTo(HealthStatus.DEGRADED);
      faults.forEach(Exhaustion::close);
      await().until(() -> client.health().status() == HealthStatus.UP);
    }
  }

  private RedisFailoverClient client(Map<String, String> settings) {
    RedisFailoverClient client =
        RedisFailoverClient.builder()
            .nodes(group.addresses())
            .startTimeout(Waits.DEFAULT)
            .settings(settings)
            .build();
    Readiness.await(group, client);
    return client;
  }

  private LocalMonitors monitors() {
    return Readiness.await(group, LocalMonitors.start(servers, group, Duration.ofSeconds(5)));
  }

  private void failOver(RedisFailoverClient client) {
    master.kill();
    await()
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(() -> client.incr("n") > 0 && areOvercome());
  }

  private void failTwice(Point... points) {
    for (Point point : points) {
      fail(point, "ha-(?!.*rehearsal).*", 2);
    }
  }

  private void fail(Point point, String threads, int times) {
    faults.add(new Exhaustion(point.method, threads, times));
  }

  private boolean areOvercome() {
    return faults.stream().allMatch(Exhaustion::isOvercome);
  }

  @Override
  public void close() {
    faults.forEach(Exhaustion::close);
    servers.close();
  }
}
