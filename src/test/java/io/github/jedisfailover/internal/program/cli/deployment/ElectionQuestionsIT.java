package io.github.jedisfailover.internal.program.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Connection;

/** The command line reads the group's problems from the leader's heartbeats. */
class ElectionQuestionsIT {
  @Test
  void theProblemsComeFromTheFirstHeartbeatThatIsNotProvisional() throws Exception {
    try (RedisServers servers = RedisServers.open()) {
      ElectionRecord record = firstRecord(servers.group(2));
      Readiness problem = new Readiness(List.of("A replica is down"), List.of(), List.of());
      RedisNode node = servers.start();
      try (Connection connection = connect(node)) {
        FutureTask<Optional<Heartbeat>> answer =
            new FutureTask<>(() -> new ElectionQuestions(connection).heartbeat(record.groupId()));
        new Thread(answer).start();

        await()
            .until(
                () ->
                    isReceived(
                        node,
                        new Heartbeat(
                            record,
                            1,
                            1,
                            null,
                            Readiness.FULL,
                            true,
                            0,
                            Map.of(),
                            Map.of(),
                            false)));
        assertThat(
                isReceived(
                    node,
                    new Heartbeat(
                        record, 2, 1, null, problem, false, 0, Map.of(), Map.of(), false)))
            .isTrue();

        assertThat(answer.get().map(Heartbeat::readiness)).contains(problem);
      }
    }
  }

  private static boolean isReceived(RedisNode node, Heartbeat heartbeat) {
    return node.command("PUBLISH", ElectionChannels.HEARTBEAT, heartbeat.text()).equals(1L);
  }

  private static ElectionRecord firstRecord(RedisGroup group) {
    RedisFailoverClient.builder().nodes(group.addresses()).build().close();
    RedisNode master = group.master();
    try (Connection connection = connect(master)) {
      return new ElectionQuestions(connection)
          .ask(master.address())
          .report()
          .orElseThrow()
          .register()
          .record();
    }
  }

  private static Connection connect(RedisNode node) {
    Connection connection = new Connection(node.address().host(), node.port());
    connection.connect();
    connection.setSoTimeout(20_000);
    return connection;
  }
}
