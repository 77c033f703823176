package io.github.jedisfailover.it;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.config.WhenUncertain;
import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A group that counts copies: servers that wait to be told their role, at addresses of their own,
 * and monitors with a user of their own, so that they can be locked out of a master that lives.
 */
final class DurableStage implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final String VOTER = "voter";
  private static final String[] WAITS = {"--replicaof", "127.0.0.1", "1"};

  private final RedisServers servers;
  private final RedisGroup group;
  private final LocalMonitors monitors;

  DurableStage(int copies) {
    this(copies, WhenUncertain.WAIT, FailoverMetrics.NONE);
  }

  DurableStage(int copies, WhenUncertain uncertain, FailoverMetrics metrics) {
    servers = RedisServers.open();
    // A network of chance: tests that run at the same time must not be cut off with these nodes.
    String network = "127." + Entropy.between(1, 254) + "." + Entropy.between(1, 254) + ".";
    List<RedisNode> nodes =
        IntStream.rangeClosed(2, 4)
            .mapToObj(i -> network + i)
            .map(host -> new NodeAddress(host, servers.ports().any(host)))
            .map(address -> servers.start(address))
            .toList();
    for (RedisNode node : nodes) {
      node.command("ACL", "SETUSER", VOTER, "on", ">secret", "~*", "&*", "+@all");
      node.command("CONFIG", "REWRITE"); // its next process knows that user too
    }
    nodes.stream().skip(1).forEach(n -> n.replicaOf(nodes.get(0)));
    group = new RedisGroup(nodes);
    group.awaitInSync(nodes.get(0));
    monitors =
        LocalMonitors.builder(servers)
            .settings((config, voter) -> config.copies(copies).whenUncertain(uncertain))
            .metrics(metrics)
            .downAfter(Stage.DOWN_AFTER)
            .start();
    FailoverConfig watched =
        FailoverConfig.builder()
            .masterName(LocalMonitors.NAME)
            .nodes(group.addresses())
            .clientConfig(DefaultJedisClientConfig.builder().user(VOTER).password("secret").build())
            .build();
    monitors.voters().forEach(v -> v.watch(watched));
    monitors.awaitAgreement(group, nodes.get(0)).awaitVotes();
  }

  RedisGroup group() {
    return group;
  }

  LocalMonitors monitors() {
    return monitors;
  }

  RedisFailoverClient client(String name, Durability durability) {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .clientName(name)
        .nodes(group.addresses())
        .monitor(monitors.first())
        .durability(durability)
        .sharedConnections(SharedConnections.valueOf(System.getProperty("shared", "OFF")))
        .build();
  }

  /** As a supervisor does. */
  static void startAgain(RedisNode node) {
    if (!node.isAlive()) {
      node.start(WAITS);
    }
  }

  /** Cuts all but this one off together: from it, from the voters and from their clients. */
  void cutOffAllBut(RedisNode left, Partition cut) {
    List<String> others =
        group.nodes().stream().filter(n -> n != left).map(n -> n.address().host()).toList();
    others.forEach(host -> cut.between(host, left.address().host()));
    others.forEach(host -> cut.between(host, RedisServers.LOOPBACK));
  }

  static void lockVotersOut(RedisNode node) {
    node.command("ACL", "SETUSER", VOTER, "off");
    node.command("CLIENT", "KILL", "USER", VOTER);
  }

  static void letVotersIn(RedisNode node) {
    node.command("ACL", "SETUSER", VOTER, "on");
  }

  /** One master, the others in step with it, and all voters of one mind. */
  void awaitWhole() {
    await("the group is whole: " + group.describe())
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(JedisException.class) // a busy node may answer late
        .until(
            () -> {
              List<RedisNode> masters = group.masters();
              return masters.size() == 1
                  && group.nodes().stream()
                      .filter(n -> n != masters.get(0))
                      .allMatch(n -> n.isAlive() && n.isInSyncWith(masters.get(0).address()));
            });
    monitors.awaitAgreement(group, group.master());
    await("all voters know that each replica has all")
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(() -> monitors.voters().stream().allMatch(this::knowsReplicasLevel));
  }

  private boolean knowsReplicasLevel(LocalVoter voter) {
    List<?> copies = (List<?>) voter.ask("COPIES", LocalMonitors.NAME);
    List<?> level = (List<?>) copies.get(4); // a master that was promoted is among them
    return group.replicas().stream()
            .filter(r -> level.contains(r.info("server").get("run_id")))
            .count()
        == 2;
  }

  @Override
  public void close() {
    monitors.close();
    servers.close();
  }
}
