package io.github.jedisfailover.model;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A deployment with node election. Besides the application, one {@link Peer} runs switchovers and
 * reports the group's health. A leader that is going to fail is a further client.
 */
final class ElectionDeployment implements Deployment {
  private final Scenario scenario;
  private final RedisServers servers = RedisServers.open();
  private RedisGroup group;
  private Peer operator;
  private Optional<Peer> leaderToClose = Optional.empty();
  private Optional<ChildProcess> leaderToFreeze = Optional.empty();
  private long chosenTerm;

  ElectionDeployment(Scenario scenario) {
    this.scenario = scenario;
    try {
      start();
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private void start() {
    String[] arguments = Setup.SERVER_ARGUMENTS.toArray(String[]::new);
    group = new RedisGroup(Stream.generate(() -> servers.start(arguments)).limit(3).toList());
    RedisNode master = group.nodes().get(0);
    group.nodes().stream().skip(1).forEach(node -> node.replicaOf(master));
    group.awaitInSync(master);
    operator = new Peer(scenario.setup(), endpoints());
    heal();
  }

  @Override
  public RedisGroup group() {
    return group;
  }

  @Override
  public Endpoints endpoints() {
    return new Endpoints("mymaster", List.of(group.addresses()), List.of(), Optional.empty());
  }

  /** Unlike the test kit, this leaves wrong roles for the leader to correct. */
  @Override
  public void heal() {
    for (RedisNode node : group.nodes()) {
      if (!node.isAlive()) {
        node.startAsReplicaOf(group.master());
      }
    }
    require("the group does not become healthy", this::isHealthy);
  }

  private boolean isHealthy() {
    return knownMaster().filter(this::isReplicatedEverywhere).isPresent()
        && operator.isHealthy(group.nodes().size());
  }

  private boolean isReplicatedEverywhere(RedisNode master) {
    long offset = offsetOf(master, Long.MAX_VALUE);
    return group.nodes().stream()
        .filter(node -> !node.equals(master))
        .allMatch(node -> node.isInSyncWith(master.address()) && offsetOf(node, -1) >= offset);
  }

  private static long offsetOf(RedisNode node, long ifUnknown) {
    String offset = node.info("replication").get("master_repl_offset");
    return offset == null ? ifUnknown : Long.parseLong(offset);
  }

  private Optional<RedisNode> knownMaster() {
    return operator.master().map(group::node).filter(node -> group.masters().equals(List.of(node)));
  }

  @Override
  public void switchover() {
    RedisNode old = group.master();
    operator.switchover();
    awaitMasterOtherThan(old);
  }

  @Override
  public void awaitMasterOtherThan(RedisNode old) {
    require(
        old + " is not replaced",
        () -> knownMaster().filter(node -> !node.equals(old)).isPresent());
  }

  @Override
  public void chooseLeader(LeaderFault fault, Application application) {
    closeLeaders();
    switch (fault.kind()) {
      case NONE -> {}
      case APPLICATION_LEADS -> {
        operator.close();
        application.awaitLead();
        operator = new Peer(scenario.setup(), endpoints());
      }
      case CLOSED -> {
        leaderToClose = Optional.of(new Peer(scenario.setup(), endpoints()));
        leaderToClose.get().takeLead();
      }
      case FROZEN -> {
        leaderToFreeze = Optional.of(new ChildProcess(Peer.class, scenario, endpoints()));
        chosenTerm = Peer.takeLeadIn(leaderToFreeze.get());
      }
    }
    heal();
  }

  @Override
  public void withFailingLeader(LeaderFault fault, Runnable action) {
    if (fault.delayMillis() == 0) {
      failLeader(action);
      return;
    }
    CompletableFuture<Void> failure =
        CompletableFuture.runAsync(
            () -> {
              Waiting.hold(fault.delayMillis());
              failLeader(() -> {});
            },
            task -> Waiting.startDaemon("leader-fault", task));
    try {
      action.run();
    } finally {
      failure.join();
    }
  }

  private void failLeader(Runnable meanwhile) {
    leaderToClose.ifPresent(Peer::close);
    leaderToFreeze.ifPresentOrElse(child -> freezeUntilReplaced(child, meanwhile), meanwhile);
  }

  private void freezeUntilReplaced(ChildProcess leader, Runnable meanwhile) {
    leader.whilePaused(
        () -> {
          meanwhile.run();
          require("the frozen leader is not replaced", () -> operator.term() > chosenTerm);
        });
  }

  private void require(String problem, BooleanSupplier condition) {
    if (!Waiting.until(condition)) {
      throw new IllegalStateException(problem + ". " + group.describe() + "\n" + operator.dump());
    }
  }

  private void closeLeaders() {
    leaderToClose.ifPresent(Peer::close);
    leaderToFreeze.ifPresent(ChildProcess::close);
    leaderToClose = Optional.empty();
    leaderToFreeze = Optional.empty();
  }

  @Override
  public void close() {
    closeLeaders();
    Optional.ofNullable(operator).ifPresent(Peer::close);
    servers.close();
  }
}
