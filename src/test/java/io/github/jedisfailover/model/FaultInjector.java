package io.github.jedisfailover.model;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Causes the fault of one phase while the application runs, and waits until it is over. */
final class FaultInjector {
  private static final int DROP_ROUNDS = 8;

  private final Deployment deployment;
  private final Application application;
  private final Phase phase;
  private final Draw draw;
  private final RedisNode master;
  private final List<RedisNode> replicas;

  /** Reads the roles now, so the deployment must be healthy. */
  FaultInjector(Deployment deployment, Application application, Phase phase, Draw draw) {
    this.deployment = deployment;
    this.application = application;
    this.phase = phase;
    this.draw = draw;
    master = deployment.group().master();
    replicas = deployment.group().replicas();
  }

  void inject() {
    deployment.withFailingLeader(phase.leader(), this::injectFault);
  }

  private void injectFault() {
    RedisNode replica = draw.from(replicas);
    switch (phase.fault()) {
      case NONE -> application.awaitSteps(200);
      case REPLICATION_LAG -> {
        delayReplication(phase.millis());
        hold();
      }
      case SWITCHOVER -> switchover();
      case FREEZE_MASTER -> freeze(List.of(master), this::hold);
      case FREEZE_REPLICAS -> freeze(draw.oneOf(replicas, List.of(replica)), this::hold);
      case KILL_REPLICA -> replica.kill();
      case DEMOTE_AND_PROMOTE -> demoteAndPromote(new NodeAddress(RedisServers.LOOPBACK, 1));
      case REVERSE_REPLICATION -> demoteAndPromote(replica.address());
      case PROMOTE_REPLICA -> {
        operate(replica, "REPLICAOF", "NO", "ONE");
        hold();
        operate(replica, "REPLICAOF", master.address().host(), Integer.toString(master.port()));
      }
      case KILL_MASTER -> {
        master.kill();
        deployment.awaitMasterOtherThan(master);
      }
      case FREEZE_UNTIL_FAILOVER ->
          freeze(List.of(master), () -> deployment.awaitMasterOtherThan(master));
      case PAUSE_JVM -> application.whilePaused(this::hold);
      case PAUSE_JVM_DURING_SWITCHOVER -> application.whilePaused(this::switchover);
      case PARTITION_MASTER -> partitionMaster(this::hold);
      case PARTITION_UNTIL_FAILOVER ->
          partitionMaster(() -> deployment.awaitMasterOtherThan(master));
    }
  }

  /** Closes connections of the client, sometimes while its writes wait for lagging replicas. */
  void dropConnections() {
    for (int round = 0; round < DROP_ROUNDS; round++) {
      application.awaitSteps(draw.between(5, 20));
      if (draw.percent(50)) {
        delayReplication(50);
      }
      deployment.group().nodes().stream()
          .filter(RedisNode::isAlive)
          .forEach(this::dropSomeConnections);
    }
  }

  private void delayReplication(int millis) {
    deployment
        .group()
        .replicas()
        .forEach(r -> operate(r, "CLIENT", "PAUSE", Integer.toString(millis), "WRITE"));
  }

  private void hold() {
    Waiting.hold(phase.millis());
  }

  private void freeze(List<RedisNode> nodes, Runnable meanwhile) {
    nodes.forEach(RedisNode::freeze);
    meanwhile.run();
    nodes.forEach(RedisNode::thaw);
  }

  private void partitionMaster(Runnable meanwhile) {
    try (Partition partition = Partition.open()) {
      partition.around(master.address());
      meanwhile.run();
    }
  }

  /** The monitors may refuse or abort a switchover under load, which is then requested again. */
  private void switchover() {
    List<SwitchoverFailedException> refusals = new ArrayList<>();
    boolean switched =
        Waiting.until(
            () -> {
              try {
                deployment.switchover();
                return true;
              } catch (SwitchoverFailedException e) {
                refusals.add(e);
                return false;
              }
            });
    if (!switched) {
      throw refusals.get(refusals.size() - 1);
    }
  }

  /** Without a duration both commands travel in one packet, so no client sees the replica role. */
  private void demoteAndPromote(NodeAddress target) {
    String port = Integer.toString(target.port());
    if (phase.millis() > 0) {
      operate(master, "REPLICAOF", target.host(), port);
      hold();
      operate(master, "REPLICAOF", "NO", "ONE");
      return;
    }
    try (Jedis operator = Endpoints.connect(master.address());
        Pipeline pipeline = operator.pipelined()) {
      pipeline.sendCommand(Protocol.Command.REPLICAOF, target.host(), port);
      pipeline.sendCommand(Protocol.Command.REPLICAOF, "NO", "ONE");
    }
  }

  /** Sends a command again if a monitor that reconfigures the node closes the connection. */
  static Object operate(RedisNode node, String name, String... arguments) {
    return await(name + " at " + node)
        .dontCatchUncaughtExceptions()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .atMost(Waits.DEFAULT)
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(() -> node.command(name, arguments), Objects::nonNull);
  }

  private void dropSomeConnections(RedisNode node) {
    try (Jedis operator = Endpoints.connect(node.address())) {
      operator
          .clientList()
          .lines()
          .filter(line -> line.contains(" name=" + Setup.CONNECTION_NAME) && draw.percent(35))
          .map(line -> line.substring("id=".length(), line.indexOf(' ')))
          .forEach(id -> operator.sendCommand(Protocol.Command.CLIENT, "KILL", "ID", id));
    } catch (JedisConnectionException e) {
      // A monitor has reconfigured the node and has closed all its connections, which is a drop
      // too.
    }
  }
}
