package io.github.jedisfailover.internal.discovery.startup;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Checks once that the application's user can read the replication offsets of the master and the
 * configured nodes, which acknowledge its writes. Only an error reply counts against a node. Each
 * node has its own thread, because one that hangs must not delay the others.
 */
@NullMarked
public final class OffsetAccessCheck {
  private static final int TIMEOUT_MILLIS = 1_000;

  /** A check takes longer than its socket timeout only if it waits for DNS or for CPU. */
  private static final long LONGEST_MILLIS = 5_000;

  /**
   * The first topology may omit a healthy node that has answered a little later than the others.
   */
  private static final long GRACE_MILLIS = 100;

  private static final String PURPOSE =
      "A write is acknowledged when a replica reports its replication offset, so the user needs INFO on every node";
  private static final String ALTERNATIVE =
      "If this client only reads, or may lose acknowledged writes in a failover, set 'durability' to async instead.";

  private final JedisClientConfig login;
  private final Predicate<JedisDataException> rejectsLogin;
  private final Map<NodeAddress, Denial> denials = new ConcurrentHashMap<>();

  /** The nodes that are known to be the group's. An outdated address can lead to another server. */
  private final Set<NodeAddress> members = ConcurrentHashMap.newKeySet();

  /**
   * A node's error reply.
   *
   * @param ofLogin whether it rejects the credentials, which it may accept once the user exists
   * @param addresses the addresses under which the group may know the node
   */
  public record Denial(
      String message, JedisDataException error, boolean ofLogin, Set<NodeAddress> addresses) {}

  /**
   * @param rejectsLogin whether an error reply concerns the credentials
   */
  public OffsetAccessCheck(JedisClientConfig login, Predicate<JedisDataException> rejectsLogin) {
    this.login = login;
    this.rejectsLogin = rejectsLogin;
  }

  /** Returns the denial of the first node that has one, beginning with the master. */
  public Optional<Denial> run(
      TopologySnapshot topology, List<NodeAddress> configured, DaemonThreads threads) {
    Set<NodeAddress> nodes = new LinkedHashSet<>();
    topology.master().map(NodeView::address).ifPresent(nodes::add);
    members.addAll(nodes);
    nodes.addAll(configured);
    topology.nodes().stream().filter(NodeView::reachable).forEach(n -> members.add(n.address()));
    int absent = Math.max(0, configured.size() - members.size());
    Semaphore answers = new Semaphore(0);
    CountDownLatch all = new CountDownLatch(nodes.size());
    try (BriefTalks talks =
        new BriefTalks(new LinkConfig(login, null, TIMEOUT_MILLIS, TIMEOUT_MILLIS))) {
      for (NodeAddress node : nodes) {
        threads.startSoon(
            "startup",
            () -> {
              int answered = check(node, talks) ? 1 : 0;
              all.countDown();
              answers.release(all.getCount() == 0 ? nodes.size() : answered);
            });
      }
      if (answers.tryAcquire(nodes.size() - absent, LONGEST_MILLIS, TimeUnit.MILLISECONDS)) {
        all.await(GRACE_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return nodes.stream()
        .flatMap(node -> Optional.ofNullable(denials.get(node)).stream())
        .filter(denial -> !Collections.disjoint(denial.addresses(), members))
        .findFirst();
  }

  /** Returns whether the node has answered. */
  private boolean check(NodeAddress node, BriefTalks talks) {
    try {
      talks
          .ask(node, OffsetAccessCheck::replication)
          .replicas()
          .forEach(r -> members.add(r.address()));
    } catch (JedisDataException e) {
      boolean ofLogin = rejectsLogin.test(e);
      if (ofLogin || ServerError.of(e) == ServerError.NOPERM) {
        denials.put(node, new Denial(describe(node, e, ofLogin), e, ofLogin, addresses(node)));
      }
    } catch (JedisException e) {
      return false; // A node that is down is checked when the client connects to it.
    }
    return true;
  }

  private static NodeInfo replication(Connection connection) {
    Connections.ask(connection, Command.INFO, "server");
    return NodeInfo.parse(Connections.ask(connection, Command.INFO, "replication"));
  }

  private String describe(NodeAddress node, JedisDataException error, boolean ofLogin) {
    String user = Optional.ofNullable(login.getUser()).orElse("default");
    String text =
        ofLogin
            ? "node %s rejects the login of the user '%s' (%s). %s. Redis does not replicate users, so create it on every node with the master's password and rules, including ACL SETUSER %2$s +info. %s"
            : "node %s denies INFO to the user '%s' (%s). %s. Run ACL SETUSER %2$s +info on every node. %s";
    return text.formatted(node, user, error.getMessage(), PURPOSE, ALTERNATIVE);
  }

  private static Set<NodeAddress> addresses(NodeAddress node) {
    Set<NodeAddress> addresses = new HashSet<>(Set.of(node));
    try {
      for (InetAddress ip : InetAddress.getAllByName(node.host())) {
        addresses.add(new NodeAddress(ip.getHostAddress(), node.port()));
      }
    } catch (UnknownHostException ignored) {
      // An address mapper has led to the node, so the topology has its name too.
    }
    return addresses;
  }
}
