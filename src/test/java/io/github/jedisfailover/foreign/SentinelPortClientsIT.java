package io.github.jedisfailover.foreign;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.FreePorts;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Two {@code monitor} processes are the only electing clients. Unchanged Sentinel clients follow a
 * switchover, a crash, and another crash after one of these processes is lost.
 */
@NullMarked
@Tag("deploy")
class SentinelPortClientsIT {
  private static final String NAME = "mymaster";
  private static final int PROGRESS = 5;

  /** The default just outlasts the wait of one lookup. */
  private static final Duration OUTAGE = Duration.ofSeconds(Long.getLong("port.outageSeconds", 21));

  private static final String MAIN = "io.github.jedisfailover.internal.program.cli.Main";

  private final Deque<Runnable> cleanup = new ArrayDeque<>();
  private final List<PortWriter> writers = new ArrayList<>();
  private final List<Process> monitors = new ArrayList<>();

  /**
   * @param options the command line's options for the nodes
   * @param login for the ports
   */
  private record Site(
      RedisGroup group,
      List<NodeAddress> ports,
      List<String> options,
      JedisClientConfig login,
      Path directory) {}

  @AfterEach
  void stop() {
    cleanup.forEach(Runnable::run);
  }

  @Test
  void unchangedClientsFollow(@TempDir Path directory) throws Exception {
    assumeInstalled(
        ScriptClient.PHPREDIS.missing()
            + ScriptClient.REDIS_PY.missing()
            + PortWriter.predisMissing());
    Site site =
        site(
            Access.OPEN,
            RedisServers.LOOPBACK,
            List.of(),
            DefaultJedisClientConfig.builder().build(),
            directory);
    for (NodeAddress port : site.ports()) {
      startMonitor(site, port, List.of("sentinelPort.peers=" + list(site.ports())));
    }
    awaitReady(site);
    add(PortWriter.php(site.ports(), directory));
    add(PortWriter.python(site.ports(), false, directory));
    add(PortWriter.lettuce(site.ports()));
    addPredis(site);
    for (JavaClient client : JavaClient.values()) {
      add(
          PortWriter.of(
              client.name(), client.connect(new Client.Place(site.ports(), NAME, "", directory))));
    }

    followAllFaults(site);
  }

  @Test
  void aClientFollowsWithPasswordsAndTls(@TempDir Path directory) throws Exception {
    assumeInstalled(ScriptClient.REDIS_PY.missing() + TlsAccess.missing());
    // The certificate has no IP address, so the ports must report the names.
    TlsAccess tls = TlsAccess.create(directory, "dns:localhost");
    Path ca = Files.copy(tls.certificate(), directory.resolve("ca.crt"));
    Path password = Files.writeString(directory.resolve("password"), "app-secret");
    List<String> options =
        List.of("--tls", "--trust-store", ca.toString(), "--password-file", password.toString());
    Site site =
        site(
            new SecuredNodes(tls),
            "localhost",
            options,
            tls.client().password("port-secret").build(),
            directory);
    for (NodeAddress port : site.ports()) {
      startMonitor(site, port, secured(site, port, tls));
    }
    awaitReady(site);
    assertRelays(site, tls);
    add(PortWriter.python(site.ports(), true, directory));

    followAllFaults(site);
  }

  @Test
  void predisFollowsALostHostWithoutAnErrorAndRecoversFromAnOutage(@TempDir Path directory)
      throws Exception {
    assumeInstalled(PortWriter.predisMissing() + Partition.missing());
    Site site =
        site(
            Access.OPEN,
            RedisServers.LOOPBACK,
            List.of(),
            DefaultJedisClientConfig.builder().build(),
            directory);
    for (NodeAddress port : site.ports()) {
      startMonitor(site, port, List.of("sentinelPort.peers=" + list(site.ports())));
    }
    awaitReady(site);
    addPredis(site);
    RedisGroup group = site.group();
    RedisNode first = group.master();
    awaitProgress(first);

    try (Partition partition = Partition.open()) {
      first.freeze();
      partition.around(first.address());
      awaitProgress(group.awaitMasterOtherThan(first));
      first.kill();
    }
    assertThat(writers).map(PortWriter::lastError).containsOnly("none");
    RedisNode second = group.master();
    first.startAsReplicaOf(second);
    group.awaitInSync(second);
    awaitReady(site);

    List<RedisNode> replicas = group.replicas();
    replicas.forEach(RedisNode::freeze);
    second.kill();
    await()
        .pollDelay(OUTAGE)
        .atMost(OUTAGE.plus(Waits.DEFAULT))
        .until(() -> writers.stream().allMatch(w -> w.lastError().contains("No such master")));
    replicas.forEach(RedisNode::thaw);
    awaitProgress(group.awaitMasterOtherThan(second));
  }

  private void addPredis(Site site) throws IOException {
    add(PortWriter.predis(site.ports(), false, site.directory()));
    add(PortWriter.predis(site.ports(), true, site.directory()));
  }

  /** A port that reaches no node must not keep its clients from the master that its peers know. */
  private void assertRelays(Site site, TlsAccess tls) throws IOException {
    FreePorts free = new FreePorts();
    List<NodeAddress> unused =
        Stream.generate(() -> new NodeAddress("localhost", free.any(RedisServers.LOOPBACK)))
            .limit(4)
            .toList();
    NodeAddress port = unused.get(0);
    List<String> options = new ArrayList<>(site.options());
    options.set(options.indexOf("--nodes") + 1, list(unused.subList(1, 4)));
    startMonitor(
        new Site(site.group(), site.ports(), options, site.login(), site.directory()),
        port,
        secured(site, port, tls));
    String master = "" + site.group().master().port();
    await()
        .ignoreExceptionsInstanceOf(JedisException.class)
        .untilAsserted(
            () -> {
              try (Jedis sentinel =
                  new Jedis(new HostAndPort(port.host(), port.port()), site.login())) {
                assertThat(sentinel.sentinelGetMasterAddrByName(NAME)).contains(master);
              }
            });
    monitors.remove(monitors.size() - 1).destroyForcibly().onExit().join();
  }

  private static List<String> secured(Site site, NodeAddress port, TlsAccess tls) {
    return List.of(
        "sentinelPort.peers=" + list(site.ports()),
        "listener.requirePass=port-secret",
        "listener.tls.port=" + port.port(),
        "listener.tls.keyStore=" + tls.certificate(),
        "listener.tls.keyFile=" + tls.key());
  }

  private record SecuredNodes(TlsAccess tls) implements Access {
    @Override
    public List<String> serverArguments(NodeAddress address) {
      List<String> arguments = new ArrayList<>(tls.serverArguments(address));
      arguments.addAll(Access.password("app-secret").serverArguments(address));
      arguments.addAll(List.of("--replica-announce-ip", "localhost"));
      return arguments;
    }

    @Override
    public DefaultJedisClientConfig.Builder client() {
      return tls.client()
          .password("app-secret")
          .hostAndPortMapper(at -> new HostAndPort("localhost", at.getPort()));
    }
  }

  private void followAllFaults(Site site) throws Exception {
    RedisGroup group = site.group();
    RedisNode first = group.master();
    awaitProgress(first);

    Process switchover = commandLine(site, "switchover", "switchover", List.of());
    assertThat(switchover.waitFor(Waits.DEFAULT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(switchover.exitValue())
        .as(Files.readString(site.directory().resolve("switchover.log")))
        .isZero();
    RedisNode second = group.awaitMasterOtherThan(first);
    awaitProgress(second);
    for (PortWriter writer : writers) {
      assertThat(writer.lostOn(second))
          .as("the writes that the switchover lost of %s", writer)
          .isEmpty();
    }

    awaitReady(site);
    RedisNode third = crash(group, second);
    second.startAsReplicaOf(third);
    awaitReady(site);

    monitors.get(0).destroyForcibly().onExit().join();
    awaitProgress(third);
    crash(group, third);
  }

  private RedisNode crash(RedisGroup group, RedisNode master) {
    master.kill();
    RedisNode next = group.awaitMasterOtherThan(master);
    awaitProgress(next);
    return next;
  }

  private void awaitProgress(RedisNode master) {
    for (PortWriter writer : writers) {
      int before = writer.acknowledged().size();
      await()
          .ignoreExceptionsInstanceOf(JedisException.class)
          .untilAsserted(
              () -> {
                Set<String> stored = new HashSet<>(writer.acknowledged());
                assertThat(stored.size())
                    .as("the writes of %s", writer)
                    .isGreaterThan(before + PROGRESS);
                assertThat(keys(master, writer))
                    .as("the keys of %s on %s", writer, master)
                    .contains(newest(stored));
              });
    }
  }

  private static String newest(Set<String> keys) {
    return keys.stream()
        .max(Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder()))
        .orElseThrow();
  }

  private static Set<String> keys(RedisNode node, PortWriter writer) {
    return ((List<?>) node.command("KEYS", writer.keys()))
        .stream().map(String::valueOf).collect(Collectors.toSet());
  }

  private Site site(
      Access access, String host, List<String> options, JedisClientConfig login, Path directory) {
    RedisServers servers = RedisServers.open(access);
    cleanup.push(servers::close);
    RedisGroup group = servers.group(2);
    List<NodeAddress> ports =
        Stream.generate(() -> new NodeAddress(host, servers.ports().any(RedisServers.LOOPBACK)))
            .limit(2)
            .toList();
    List<String> all = new ArrayList<>(options);
    all.addAll(
        List.of(
            "--nodes",
            list(group.nodes().stream().map(n -> new NodeAddress(host, n.port())).toList())));
    return new Site(group, ports, all, login, directory);
  }

  private void startMonitor(Site site, NodeAddress port, List<String> settings) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("--set", "sentinelPort.listen=" + port));
    settings.forEach(setting -> arguments.addAll(List.of("--set", setting)));
    monitors.add(commandLine(site, "monitor-" + port.port(), "monitor", arguments));
  }

  private Process commandLine(Site site, String log, String command, List<String> arguments)
      throws IOException {
    List<String> line = ChildJvm.command();
    line.addAll(List.of(MAIN, command));
    line.addAll(site.options());
    line.addAll(arguments);
    Process process =
        new ProcessBuilder(line)
            .redirectErrorStream(true)
            .redirectOutput(site.directory().resolve(log + ".log").toFile())
            .start();
    cleanup.push(() -> process.destroyForcibly().onExit().join());
    return process;
  }

  /** Waits until each port reports two healthy replicas, and that a failover is possible. */
  private static void awaitReady(Site site) {
    for (NodeAddress port : site.ports()) {
      await()
          .ignoreExceptionsInstanceOf(JedisException.class)
          .untilAsserted(
              () -> {
                String log =
                    Files.readString(site.directory().resolve("monitor-" + port.port() + ".log"));
                assertThatCode(() -> assertReady(port, site.login()))
                    .as(log)
                    .doesNotThrowAnyException();
              });
    }
  }

  private static void assertReady(NodeAddress port, JedisClientConfig login) {
    try (Jedis sentinel = new Jedis(new HostAndPort(port.host(), port.port()), login)) {
      assertThat(sentinel.sentinelReplicas(NAME))
          .map(replica -> replica.get("flags"))
          .containsExactly("slave", "slave");
      sentinel.sendCommand(Protocol.Command.SENTINEL, "CKQUORUM", NAME);
    }
  }

  private void add(PortWriter writer) {
    writers.add(writer);
    cleanup.push(writer::close);
  }

  private static String list(List<NodeAddress> addresses) {
    return addresses.stream().map(NodeAddress::toString).collect(joining(","));
  }

  private static void assumeInstalled(String missing) {
    assumeTrue(missing.isEmpty(), "skipped: " + missing);
  }
}
