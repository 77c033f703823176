package io.github.jedisfailover.internal.program.cli.settle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.monitor.election.register.LeaderConnection;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.ClientKillParams;

/** The first {@code settle} of servers that wait for their roles. */
@Tag("programs")
class FirstSettleIT {
  private static final String WAITING = "--replicaof 127.0.0.1 1";

  private final RedisServers servers = RedisServers.open();

  @AfterEach
  void stop() {
    servers.close();
  }

  @Test
  void aNodeThatStaysAReplicaIsNoSuccess() {
    List<RedisNode> nodes =
        start(WAITING + " --rename-command SLAVEOF hidden1 --rename-command REPLICAOF hidden2");
    Printed printed = settle(nodes).ends(Exit.REFUSED);
    assertThat(printed.err()).containsIgnoringWhitespaces("does not report that it is a master");
    assertThat(printed.out()).isEmpty();
  }

  @Test
  void aLostLeadIsTakenAgain() {
    List<RedisNode> nodes = start(WAITING);
    try (Jedis second = connect(nodes.get(1));
        Jedis third = connect(nodes.get(2))) {
      CompletableFuture<Printed> command = CompletableFuture.supplyAsync(() -> settle(nodes));
      await()
          .pollInterval(Duration.ofMillis(1))
          .until(() -> hasRecord(second) || hasRecord(third) || command.isDone());
      depose(second);
      depose(third);
      command.join().ends(Exit.FINE);
    }
    assertThat(nodes.get(0).role()).isEqualTo("master");
    assertThat(nodes.subList(1, 3)).allMatch(node -> node.isReplicaOf(nodes.get(0).address()));
  }

  private static Jedis connect(RedisNode node) {
    return new Jedis(node.address().host(), node.port(), 30_000);
  }

  private static boolean hasRecord(Jedis node) {
    return Register.parse(node.configGet(Register.SETTING).get(Register.SETTING)).record() != null;
  }

  /** A monitor does this to a leader that has been silent for more than a second. */
  private static void depose(Jedis node) {
    LeaderConnection.in(node.clientList())
        .forEach(leader -> node.clientKill(new ClientKillParams().id(leader.id())));
  }

  private List<RedisNode> start(String options) {
    return Stream.generate(() -> servers.start(options.split(" "))).limit(3).toList();
  }

  private Printed settle(List<RedisNode> nodes) {
    return Printed.here(
        "settle",
        nodes.get(0).toString(),
        "--node-election",
        "--timeout=20s",
        "--save-to=" + servers.scratch("saved"),
        "--nodes=" + nodes.stream().map(Object::toString).collect(Collectors.joining(",")));
  }
}
