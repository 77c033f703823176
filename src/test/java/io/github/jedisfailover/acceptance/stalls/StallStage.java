package io.github.jedisfailover.acceptance.stalls;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.WritePromise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A master with two replicas, and many clients that meet the same fault. The clients keep the
 * default {@code socketTimeout}, and their {@code callTimeout} outlasts every wait.
 */
final class StallStage implements AutoCloseable {
  static final String USER = "app";
  static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(2);
  static final Map<String, String> DEFAULTS = Map.of();
  static final Map<String, String> NOT_RETRYING = Map.of("retryWrites", "false");

  final RedisNode master;
  final RedisNode successor;

  private final RedisServers servers;
  private final RedisGroup group;
  private final List<Caller> callers = new ArrayList<>();
  private NodeAddress masterAddress;

  /**
   * All connections share one context, because full handshakes would take most of a test's time.
   */
  private record ResumedTls(TlsAccess tls, SSLSocketFactory sockets) implements Access {
    @Override
    public List<String> serverArguments(NodeAddress address) {
      return tls.serverArguments(address);
    }

    @Override
    @SuppressWarnings("deprecation")
    public DefaultJedisClientConfig.Builder client() {
      return DefaultJedisClientConfig.builder().ssl(true).sslSocketFactory(sockets);
    }
  }

  StallStage() {
    this(Access.OPEN);
  }

  private StallStage(Access access) {
    servers = RedisServers.open(access);
    group = servers.group(2);
    master = group.nodes().get(0);
    successor = group.nodes().get(1);
    masterAddress = master.address();
    group
        .nodes()
        .forEach(
            node -> node.command("ACL", "SETUSER", USER, "on", ">secret", "~*", "&*", "+@all"));
  }

  static StallStage withTls(Path directory) {
    String missing = TlsAccess.missing();
    assumeTrue(missing.isEmpty(), missing);
    TlsAccess tls = TlsAccess.create(directory, "ip:127.0.0.1");
    return new StallStage(new ResumedTls(tls, tls.context(false).getSocketFactory()));
  }

  /** Applies to the callers that are created afterwards. */
  void reachMasterThrough(NodeAddress proxy) {
    masterAddress = proxy;
  }

  /** Returns an {@code async} and a {@code replicated} caller for every path. */
  List<Caller> callers(String label, Map<String, String> settings) {
    return callers(label, settings, path -> true);
  }

  List<Caller> callers(String label, Map<String, String> settings, Predicate<WritePath> paths) {
    return Stream.of(WritePath.values())
        .filter(paths)
        .flatMap(
            path ->
                Stream.of(Durability.ASYNC, Durability.REPLICATED)
                    .map(durability -> caller(label, settings, path, durability)))
        .toList();
  }

  Caller caller(String label, Map<String, String> settings, WritePath path, Durability durability) {
    String name = label + "-" + path + "-" + durability;
    HandFedSource source = new HandFedSource();
    source.say(List.of(NodeView.master(masterAddress), NodeView.replica(successor.address())));
    source.promise = new WritePromise(1, "");
    source.leaseNanos = Waits.NEVER_EXPIRES.toNanos();
    SharedCounts counts = new SharedCounts();
    RedisFailoverClient redis =
        RedisFailoverClient.builder()
            .nodes(masterAddress)
            .source(source)
            .clientConfig(
                servers.access().client().user(USER).password("secret").clientName(name).build())
            .callTimeout(Waits.NEVER_EXPIRES)
            .copyTimeout(Waits.DEFAULT)
            .readFrom(ReadFrom.MASTER)
            .durability(durability)
            .sharedConnections(path.isShared() ? SharedConnections.ALL : SharedConnections.OFF)
            .metrics(counts)
            .settings(settings)
            .build();
    Caller caller = new Caller(name, path, redis, source, counts);
    callers.add(caller);
    return caller;
  }

  /**
   * Lets all present callers write, so that their next write is sent without a validation that
   * would meet the fault first. A pool validates connections that became idle in its first second.
   */
  void warmUp() {
    callers.forEach(StallStage::warmUpPatiently);
    DaemonThreads.pause(1100);
    callers.forEach(StallStage::warmUpPatiently);
    group.awaitReplicated();
  }

  /** A caller with short timeouts may need several attempts on a busy machine. */
  private static void warmUpPatiently(Caller caller) {
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .ignoreExceptionsInstanceOf(JedisException.class)
        .untilAsserted(caller::warmUp);
  }

  void pauseWrites() {
    master.command("CLIENT", "PAUSE", Long.toString(Waits.NEVER_EXPIRES.toMillis()), "WRITE");
  }

  /** Promotes the successor, and notifies only these callers. */
  void failOver(List<Caller> notified) {
    RedisNode replica = group.nodes().get(2);
    successor.promote();
    replica.replicaOf(successor);
    await().until(() -> replica.isInSyncWith(successor.address()));
    notified.forEach(caller -> caller.source().say(successor, replica));
  }

  /** Returns the IDs of the master's connections whose line in {@code CLIENT LIST} has the text. */
  List<String> connections(String text) {
    return master
        .command("CLIENT", "LIST")
        .toString()
        .lines()
        .filter(line -> line.contains(text))
        .map(line -> line.replaceFirst(".*?id=(\\d+) .*", "$1"))
        .toList();
  }

  @Override
  public void close() {
    servers.close(); // At a stalled master, each client would wait to delete its marker.
    callers.forEach(caller -> caller.redis().close());
  }
}
