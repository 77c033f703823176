package io.github.jedisfailover.internal.monitor.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand;
import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand.Refusal;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Release;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol.Command;

/** Tests role changes on real servers, including servers with disabled or denied commands. */
class RoleChangeIT {
  private static final String WITHOUT = "rules without a subcommand";

  private final List<CoreInput> inputs = new CopyOnWriteArrayList<>();
  private final DaemonThreads threads = new DaemonThreads("role-change-test");
  private final RedisServers servers = RedisServers.open();
  private RedisNode redis;
  private Target.Redis target;
  private NodeLink link;

  private void open(String user, String... arguments) {
    redis = servers.start(arguments);
    target = new Target.Redis("m", redis.address());
    if (!user.equals("default")) {
      redis.command("ACL", "SETUSER", user, "on", ">secret", "~*", "&*", "+@all");
    }
    DefaultJedisClientConfig.Builder login = DefaultJedisClientConfig.builder();
    link =
        NodeLink.open(
            threads,
            "b".repeat(40),
            target,
            LinkAccess.ofApplication(
                user.equals("default")
                    ? login.build()
                    : login.user(user).password("secret").build()),
            LinkTiming.forNode(1_000),
            inputs::add);
    await().until(() -> inputs.contains(new CoreInput.LinkUp(target)));
  }

  @AfterEach
  void stop() {
    link.close();
    threads.close();
    servers.close();
  }

  private Map<RequiredCommand, Refusal> tried() {
    inputs.clear();
    link.offer(new CoreAction.TryOrders(target));
    await().until(() -> inputs.stream().anyMatch(CoreInput.OrdersTried.class::isInstance));
    return ((CoreInput.OrdersTried) inputs.get(inputs.size() - 1)).refusals();
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"CONFIG", "SLAVEOF", "REPLICAOF", "MULTI", "EXEC"})
  void changesRolesEvenIfOneCommandIsDisabled(String command) {
    open("default", "--rename-command", command, "");
    RedisNode other = servers.start();
    link.offer(new CoreAction.MakeReplicaOf(target, other.address(), true));
    await().until(() -> redis.isReplicaOf(other.address()));
    link.offer(new CoreAction.MakeMaster(target, true));
    await().until(() -> redis.role().equals("master"));
    link.offer(new CoreAction.Ping(target));
    await().until(() -> inputs.contains(new CoreInput.Pong(target, "PONG")));
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"config|rewrite", "client|kill", "multi", "exec"})
  void demotesANodeEvenIfAnOptionalPermissionIsMissing(String right) {
    open("watch");
    if (right.contains("|")) {
      Release.assume7(redis, WITHOUT);
    }
    redis.command("ACL", "SETUSER", "watch", "-" + right);
    RedisNode other = servers.start();
    link.offer(new CoreAction.MakeReplicaOf(target, other.address(), true));
    await().until(() -> redis.isReplicaOf(other.address()));
  }

  @Test
  void aDeniedRoleChangeIsReportedAndDisconnectsNoClient() {
    open("watch");
    redis.command("ACL", "SETUSER", "watch", "-slaveof", "-replicaof");
    link.offer(new CoreAction.MakeMaster(target, true));
    CoreInput told =
        new CoreInput.OrdersTried(target, Map.of(RequiredCommand.ROLE, Refusal.FORBIDDEN));
    await().until(() -> inputs.contains(told));
    assertThat(redis.command("INFO", "commandstats").toString()).doesNotContain("client|kill");
  }

  /** A client that is not disconnected continues to use its existing connection. */
  @ParameterizedTest(name = "thrown out: {0}")
  @ValueSource(booleans = {true, false})
  void aRoleChangeDisconnectsClientsOnlyIfRequested(boolean dismisses) {
    open("default");
    RedisNode other = servers.start();
    HostAndPort address = new HostAndPort(redis.address().host(), redis.port());
    try (Connection reader = new Connection(address)) {
      assertThat(reader.ping()).isTrue();
      link.offer(new CoreAction.MakeReplicaOf(target, other.address(), dismisses));
      await().until(() -> redis.isReplicaOf(other.address()));
      link.offer(new CoreAction.MakeMaster(target, dismisses));
      await().until(() -> redis.role().equals("master"));
      Throwable end = catchThrowable(reader::ping);
      assertThat(end == null).as("ended by %s", end).isEqualTo(!dismisses);
    }
  }

  @ParameterizedTest(name = "subscribers: {0}")
  @ValueSource(booleans = {true, false})
  void aPromotedNodeAtMaxclientsMakesRoomForAReplica(boolean subscribers) {
    open("default", "--replicaof", "127.0.0.1", "1");
    RedisNode replica = servers.start();
    List<Connection> idle =
        Stream.generate(() -> new Connection(redis.address().host(), redis.port()))
            .limit(30)
            .toList();
    try {
      for (Connection client : idle.subList(1, idle.size())) {
        client.sendCommand(subscribers ? Command.SUBSCRIBE : Command.ECHO, "news");
        client.getOne();
      }
      idle.get(0).sendCommand(Command.CONFIG, "SET", "maxclients", "30");
      idle.get(0).getOne();

      link.offer(new CoreAction.MakeMaster(target, false));
      await().until(() -> inputs.stream().anyMatch(CoreInput.InfoRead.class::isInstance));

      assertThat(catchThrowable(idle.get(0)::ping)).as("closed before the report").isNotNull();
      replica.command("REPLICAOF", redis.address().host(), "" + redis.port());
      await().until(() -> replica.isInSyncWith(redis.address()));
    } finally {
      idle.forEach(Connection::close);
    }
  }

  /** Demotes the node while a write is blocked by its pause, and returns the write's exception. */
  private Throwable failureOfALateWrite() {
    RedisNode next = servers.start();
    link.offer(new CoreAction.PauseWrites(target, (int) Waits.NEVER_EXPIRES.toMillis()));
    await().until(() -> inputs.contains(new CoreInput.WritesPaused(target, "")));
    CompletableFuture<Object> late =
        CompletableFuture.supplyAsync(() -> redis.command("SET", "order", "late"));
    await().until(() -> redis.command("CLIENT", "LIST").toString().contains("=set"));
    link.offer(new CoreAction.StepDown(target, next.address()));
    return catchThrowable(() -> Waits.resultOf(late));
  }

  @Test
  void aLateWriteIsRejectedEvenIfReplicasAreWritable() {
    open("watch", "--replica-read-only", "no");
    assertThat(failureOfALateWrite()).hasMessageContaining("READONLY");
    link.offer(new CoreAction.DismissClients(target));
    await().until(() -> !readOnly());
  }

  @Test
  void aLateWriteIsNeverRunIfTheNodeCannotBeMadeReadOnly() {
    open("watch", "--replica-read-only", "no");
    Release.assume7(redis, WITHOUT);
    redis.command("ACL", "SETUSER", "watch", "-config|set");
    assertThat(failureOfALateWrite()).hasRootCauseMessage("Unexpected end of stream.");
    assertThat(redis.command("EXISTS", "order")).isEqualTo(0L);
  }

  @Test
  void replicaReadOnlyIsRestoredIfTheLinkClosesDuringASwitchover() {
    open("watch", "--replica-read-only", "no");
    assertThat(failureOfALateWrite()).hasMessageContaining("READONLY");
    assertThat(readOnly()).isTrue();
    link.close();
    await().until(() -> !readOnly());
  }

  private boolean readOnly() {
    return redis.command("CONFIG", "GET", "replica-read-only").toString().contains("yes");
  }

  @Test
  void probingReportsUnavailableCommandsWithoutChangingTheNode() {
    open("watch", "--rename-command", "SCRIPT", "");
    Release.assume7(redis, WITHOUT);
    assertThat(tried()).containsExactly(Map.entry(RequiredCommand.SCRIPTS, Refusal.UNKNOWN));
    redis.command("ACL", "SETUSER", "watch", "-slaveof", "-config|rewrite", "-client|pause");
    assertThat(tried())
        .as("REPLICAOF is enough")
        .containsOnlyKeys(RequiredCommand.KEPT, RequiredCommand.PAUSE, RequiredCommand.SCRIPTS);
    redis.command("ACL", "SETUSER", "watch", "-replicaof", "-multi");
    assertThat(tried()).containsOnlyKeys(RequiredCommand.ROLE, RequiredCommand.PAUSE);

    link.offer(new CoreAction.Ping(target));
    await().until(() -> inputs.contains(new CoreInput.Pong(target, "PONG")));
    assertThat(redis.role()).isEqualTo("master");
    assertThat(redis.command("INFO", "commandstats").toString())
        .doesNotContainPattern("config\\|rewrite:calls=[1-9]");
  }
}
