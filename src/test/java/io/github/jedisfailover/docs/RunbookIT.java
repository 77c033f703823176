package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.exceptions.PoolExhaustedException;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.SslVerifyMode;

/**
 * Reproduces each incident of the runbook on real servers and monitors, and checks that the
 * commands of its section print the documented output.
 */
@Tag("deploy")
class RunbookIT {
  private static final String JAR = "jedis-failover ";
  private static final Map<String, String> ENVIRONMENT =
      Map.of("JEDIS_FAILOVER_TRUST_STORE_PASSWORD", TlsAccess.STORE_PASSWORD);

  /** Server options for which the {@code doctor} command reports only notes. */
  private static final String[] HEALTHY_OPTIONS = {
    "--appendonly", "yes",
    "--maxmemory", "512mb",
    "--min-replicas-to-write", "1",
    "--min-replicas-max-lag", "2",
    "--repl-backlog-size", "64mb"
  };

  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final Map<String, String> places = new LinkedHashMap<>();
  private RedisServers servers;
  private RedisGroup group;
  private boolean usesVoters;
  private LocalMonitors monitors;
  private RedisFailoverClient leader;

  @AfterEach
  void close() throws Exception {
    while (!open.isEmpty()) {
      open.pop().close();
    }
  }

  static List<Runbook.Incident> nights() {
    return Runbook.incidents();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("nights")
  void theCommandsPrintWhatThePageShows(Runbook.Incident incident) throws Exception {
    usesVoters = incident.usesVoters();
    Check check = reproduce(incident);
    assertThat(incident.shown()).isNotEmpty();
    for (Runbook.Shown shown : incident.shown()) {
      await(incident.title())
          .untilAsserted(
              () -> {
                check.beforeEachAttempt();
                Printed printed = run(shown.command());
                assertThat(Runbook.plain(printed.out(), places))
                    .as("%s%n%s%s", shown.command(), printed.out(), printed.err())
                    .matches(shown.pattern(places));
                DocumentedCommand.of(RunbookIT.class).stream()
                    .filter(c -> c.text().equals(shown.command()))
                    .forEach(c -> assertThat(c.end()).isEqualTo("" + printed.status()));
              });
    }
  }

  private interface Check {
    void beforeEachAttempt() throws IOException;
  }

  private Check reproduce(Runbook.Incident incident) throws Exception {
    Check again = () -> {};
    switch (incident.title()) {
      case "Startup errors", "A monitor runs late" -> start();
      case "No master is elected" -> killMasterWithoutCandidates();
      case "The master is frozen", "A write has an unknown outcome" -> {
        start();
        group.awaitMasterOtherThan(freeze());
      }
      case "The master is slow" -> {
        start();
        again = () -> group.master().command("CLIENT", "PAUSE", "500", "ALL");
      }
      case "A replica does not follow" -> {
        start();
        RedisNode replica = group.nodes().get(1);
        replica.command("CONFIG", "SET", "masteruser", "nobody");
        replica.command("CONFIG", "SET", "masterauth", "wrong");
        group.master().command("CLIENT", "KILL", "TYPE", "replica");
      }
      case "Too few monitors are left" -> {
        start();
        monitors.voters().subList(1, 3).forEach(LocalVoter::stop);
      }
      case "No client leads node election" -> elect();
      case "The election state is foreign or damaged" -> {
        elect();
        group.nodes().get(2).command("CONFIG", "SET", "ignore-warnings", "jedis-failover:1:x");
      }
      case "The pool is full" -> fillThePool(incident);
      case "A login or certificate is refused" -> startNodesThatRejectClients();
      case "A monitor's disk is full" -> again = fillTheDisk();
      case "The master came back without its data" -> {
        start();
        group.master().command("SET", "order", "paid");
        group.awaitReplicated();
        group.master().empty();
      }
      case "Two masters" -> {
        start();
        RedisNode old = freeze();
        group.awaitMasterOtherThan(old);
        if (!usesVoters) {
          await().until(() -> Stage.knows(leader.topology(), group.nodes().get(1)));
          leader.close(); // It would demote the second master before the command sees it.
        }
        old.thaw();
      }
      case "The master serves the reads" -> {
        start();
        group.nodes().forEach(n -> n.command("CONFIG", "SET", "repl-disable-tcp-nodelay", "yes"));
      }
      default -> throw new AssertionError("nothing brings this about: " + incident.title());
    }
    return again;
  }

  private Printed run(String command) {
    String line = command.replaceFirst("^" + JAR, "");
    for (Map.Entry<String, String> place : places.entrySet()) {
      line = line.replace(place.getKey(), place.getValue());
    }
    return Printed.here(ENVIRONMENT, line.split(" "));
  }

  private void start() {
    if (usesVoters) {
      startVoters();
    } else {
      startLeader();
    }
  }

  private void startLeader() {
    startNodes();
    places.putAll(DocumentedCommand.places(group, List.of()));
    leader = opened(client().build());
    Readiness.await(group, leader);
  }

  private RedisFailoverClient.Builder client() {
    RedisFailoverClient.Builder builder =
        RedisFailoverClient.builder().nodes(group.addresses()).startTimeout(Waits.DEFAULT);
    return usesVoters
        ? builder.monitor(monitors.observer())
        : builder.election(ElectionMode.NODES).downAfter(Duration.ofSeconds(3));
  }

  /** Starts three nodes and three monitors, each on its own loopback address to simulate a host. */
  private void startVoters() {
    RedisNode master = startNodes();
    monitors =
        opened(LocalMonitors.builder(servers).addresses(hosts(11).toList()).start())
            .watch(LocalMonitors.NAME, group)
            .awaitVotes()
            .awaitAgreement(group, master);
    places.putAll(DocumentedCommand.places(group, monitors.addresses()));
  }

  /** Starts a client that becomes the leader of node election, and then closes it. */
  private void elect() {
    startLeader();
    leader.close();
  }

  private RedisNode startNodes() {
    servers = opened(RedisServers.open());
    group = new RedisGroup(hosts(21).map(a -> servers.start(a, HEALTHY_OPTIONS)).toList());
    RedisNode master = group.nodes().get(0);
    group.nodes().stream().skip(1).forEach(n -> n.replicaOf(master));
    group.nodes().get(1).command("CONFIG", "SET", "replica-priority", "10"); // the next master
    group.awaitInSync(master);
    return master;
  }

  private Stream<NodeAddress> hosts(int first) {
    return Stream.of(first, first + 1, first + 2)
        .map(n -> "127.0.0." + n)
        .map(host -> new NodeAddress(host, servers.ports().any(host)));
  }

  private <T extends AutoCloseable> T opened(T closeable) {
    open.push(closeable);
    return closeable;
  }

  private RedisNode freeze() {
    RedisNode master = group.master();
    master.freeze();
    return master;
  }

  private void killMasterWithoutCandidates() {
    start();
    places.put("/var/backups", servers.scratch("backups").toString());
    group.replicas().forEach(r -> r.command("CONFIG", "SET", "replica-priority", "0"));
    await("the monitors know")
        .until(
            () ->
                !usesVoters
                    ? leader.health().reasons().toString().contains("replica-priority")
                    : monitors.voters().stream()
                        .allMatch(
                            v ->
                                v.ask("MASTER", LocalMonitors.NAME)
                                    .toString()
                                    .contains("obstacles")));
    group.master().kill();
  }

  private void fillThePool(Runbook.Incident incident) {
    start();
    RedisFailoverClient client =
        opened(client().settings(Map.of("pool.maxTotal", 1, "pool.maxWait", "100ms")).build());
    Thread consumer = new Thread(() -> client.blpop(0, "queue"), "consumer");
    consumer.setUncaughtExceptionHandler((thread, closed) -> {}); // BLPOP throws at teardown.
    consumer.start();
    // An earlier write could take the only connection, and make BLPOP fail instead.
    await("a blocked consumer")
        .until(() -> "1".equals(group.master().info("clients").get("blocked_clients")));
    String page = Runbook.plain(incident.text(), places);
    String large = "x".repeat(10_000); // A small value would be multiplexed.
    await("a full pool")
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> client.set("order", large))
                    .isInstanceOf(PoolExhaustedException.class)
                    .extracting(e -> Runbook.plain(e.getMessage(), places))
                    .satisfies(said -> assertThat(page).contains(said.toString())));
  }

  /** Starts one node with a changed password and another with an expired certificate. */
  private void startNodesThatRejectClients() throws IOException {
    RedisServers guarded = opened(RedisServers.open(Access.password("new")));
    Path files = guarded.scratch("files");
    assumeTrue(TlsAccess.missing().isEmpty(), TlsAccess.missing());
    TlsAccess tls = TlsAccess.expired(files, "ip:" + RedisServers.LOOPBACK);
    RedisServers encrypted = opened(RedisServers.open(withoutChecks(tls)));
    places.put("10.0.0.1:6379", guarded.start().toString());
    places.put("10.0.0.2:6379", encrypted.start().toString());
    places.put("/run/secrets/redis", Files.writeString(files.resolve("old"), "old").toString());
    places.put("/etc/redis/trusted.p12", tls.trusted().toString());
  }

  private static Access withoutChecks(TlsAccess tls) {
    return new Access() {
      @Override
      public List<String> serverArguments(NodeAddress address) {
        return tls.serverArguments(address);
      }

      @Override
      public DefaultJedisClientConfig.Builder client() {
        return DefaultJedisClientConfig.builder()
            .sslOptions(SslOptions.builder().sslVerifyMode(SslVerifyMode.INSECURE).build());
      }
    };
  }

  /** Returns a step that links the file of the monitor's periodic write check to /dev/full. */
  private Check fillTheDisk() {
    start();
    NodeAddress monitor = monitors.addresses().get(0);
    Path directory = servers.scratch("voter-" + monitor.port());
    places.put("/var/lib/orders/monitor", directory.toString());
    Path trial = directory.resolve("monitor.trial");
    return () -> {
      if (!Files.isSymbolicLink(trial)) {
        Files.createSymbolicLink(trial, Path.of("/dev/full"));
      }
    };
  }
}
