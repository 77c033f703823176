package io.github.jedisfailover.testsupport;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three nodes with host names and changing addresses. Only child JVMs can resolve the names. */
public final class NamedGroup {
  private final RedisServers servers;
  private final int port;
  private final Path hosts;
  private final List<RedisNode> nodes = new ArrayList<>();
  private int addresses;
  private boolean unusedFirst;

  /** Starts {@code redis-0} as the master of {@code redis-1} and {@code redis-2}. */
  public NamedGroup(RedisServers servers) {
    assumeTrue(System.getProperty("os.name").contains("Linux"), "needs all of 127.0.0.0/8");
    this.servers = servers;
    port = servers.ports().any(RedisServers.LOOPBACK);
    hosts = servers.scratch("dns").resolve("hosts");
    for (int i = 0; i < 3; i++) {
      nodes.add(start());
    }
    nodes.get(0).promote();
    nodes.subList(1, 3).forEach(node -> node.replicaOf(nodes.get(0)));
    group().awaitInSync(nodes.get(0));
    publish();
  }

  private RedisNode start() {
    String ip = "127.37.0." + ++addresses;
    return servers.start(
        new NodeAddress(ip, port), "--replicaof", "127.0.0.1", "1", "--replica-announce-ip", ip);
  }

  /** Returns the current processes. */
  public RedisGroup group() {
    return new RedisGroup(nodes);
  }

  public NodeAddress name(RedisNode node) {
    return new NodeAddress("redis-" + nodes.indexOf(node), port);
  }

  public NodeAddress[] names() {
    return nodes.stream().map(this::name).toArray(NodeAddress[]::new);
  }

  /** Returns the current address of each name. */
  public Map<NodeAddress, NodeAddress> addresses() {
    return nodes.stream().collect(Collectors.toMap(this::name, RedisNode::address));
  }

  /** Returns the options with which a JVM resolves the names, without a cache. */
  public String[] jvmOptions() {
    return new String[] {
      "-Djdk.net.hosts.file=" + hosts,
      "-Dsun.net.inetaddr.ttl=0",
      "-Dsun.net.inetaddr.negative.ttl=0"
    };
  }

  /** Kills the node, so that its name no longer resolves. */
  public void delete(RedisNode node) {
    node.kill();
    publish();
  }

  /** Gives a deleted node's name to a server at a new address, which has no data and no master. */
  public RedisNode recreate(RedisNode deleted) {
    RedisNode next = start();
    nodes.set(nodes.indexOf(deleted), next);
    publish();
    return next;
  }

  /** Makes all names unresolvable until the next node is deleted or recreated. */
  public void hideNames() throws IOException {
    Files.writeString(hosts, "");
  }

  /** Lists another address before that of each node. No server listens there. */
  public void addUnusedAddresses() {
    unusedFirst = true;
    publish();
  }

  private Stream<String> addressesOf(RedisNode node) {
    String own = node.address().host();
    return unusedFirst ? Stream.of(own.replace("127.37.", "127.38."), own) : Stream.of(own);
  }

  private void publish() {
    List<String> lines =
        nodes.stream()
            .filter(RedisNode::isAlive)
            .flatMap(n -> addressesOf(n).map(ip -> ip + " " + name(n).host()))
            .toList();
    try {
      Files.move(
          Files.write(hosts.resolveSibling("next"), lines), hosts, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
