package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.function.BooleanSupplier;

/** One Sentinel without a quorum, which names the master of its configuration file. */
final class ForgottenSentinel {
  static final NodeAddress ADDRESS = new NodeAddress("10.0.1.1", 26379);
  private static final long HELLO_MILLIS = 2_000;

  /** As in {@code sentinelRefreshInstanceInfo} in Redis' sentinel.c. */
  private static final long CONVERT_MILLIS = 4 * HELLO_MILLIS;

  private final ElectionWorld world;
  private final SimClock clock;
  private boolean running;

  ForgottenSentinel(ElectionWorld world) {
    this.world = world;
    clock = world.clock;
  }

  /**
   * Fails a healthy group over, and starts the former master with its Sentinel while clients come
   * and go. No client may use the former master, and the group is healthy again at the end.
   */
  void returnWithFormerMaster(ElectionFaults faults) {
    clock.run(HELLO_MILLIS); // A new leader reports its obstacles only after a second.
    await("a failover is possible", () -> world.clients.stream().allMatch(this::hasNoObstacle));
    SimNode former = world.master();
    if (!faults.crash(former, true)) {
      return;
    }
    await("a replica is linked to a new master", () -> hasFailedOver(former));
    SimNode master = world.master();
    // With an epoch above 0, only the server's reply shows that it was not promoted.
    boolean serverIsLate = clock.oneIn(4);
    long epoch = serverIsLate ? 0 : clock.between(0, 5);
    clock.after(clock.between(0, serverIsLate ? 7_000 : 1_000), () -> faults.start(former));
    clock.after(clock.between(0, 1_000), () -> start(former, epoch));
    for (int i = clock.between(0, 3); i > 0; i--) {
      clock.after(clock.between(0, 6_000), () -> changeClients(faults));
    }
    for (long end = clock.now + 10_000; clock.now < end; clock.run(10)) {
      for (SimClient client : world.clients) {
        world.check(
            client.master == null || client.master == master,
            "SENTINEL: %s has left %s for %s",
            client,
            master,
            client.master);
      }
    }
    await("the Sentinel is reported", () -> world.clients.stream().allMatch(this::isReportedBy));
    new Ending(world, faults.crashed).awaitHealth();
    world.check(world.master() == master, "SENTINEL: %s is no longer the master", master);
    if (clock.oneIn(3)) {
      convertLate(master, former);
      world.records.sentinelEpoch = world.master() == former ? epoch : 0;
    }
    stop();
    // Until the clients miss its hello messages, they would yield to it after the next fault.
    clock.run(2 * HELLO_MILLIS);
    await("the report ends", () -> world.clients.stream().noneMatch(this::isReportedBy));
    await(
        "all clients follow the leader again",
        () -> world.clients.stream().allMatch(c -> c.process.judged()));
    new Ending(world, faults.crashed).awaitHealth();
  }

  /** The Sentinel has not read its master's role again since the demotion. */
  void convertLate(SimNode master, SimNode named) {
    convert(master, named);
    await(
        "the clients can write again",
        () -> world.clients.stream().allMatch(SimClient::hasWritableMaster));
  }

  private void convert(SimNode node, SimNode named) {
    world.log("the Sentinel makes %s a replica of %s", node, named);
    node.replication.follow(named.address);
    node.rewrite();
    node.dismissClients(null);
  }

  private boolean hasFailedOver(SimNode former) {
    SimNode master = world.master();
    return master != former
        && world.clients.stream().allMatch(client -> client.master == master)
        && world.nodes.stream()
            .anyMatch(node -> node.replication.up && node.replication.isConnectedTo(master));
  }

  private void changeClients(ElectionFaults faults) {
    if (!clock.oneIn(3)) {
      clock.anyOf(world.leaders().isEmpty() ? world.clients : world.leaders()).crash(true);
    }
    faults.startClient();
  }

  private void await(String what, BooleanSupplier condition) {
    for (long end = clock.now + 20_000; !condition.getAsBoolean(); clock.run(10)) {
      world.check(clock.now < end, "SENTINEL: waited in vain until %s", what);
    }
  }

  private boolean hasNoObstacle(SimClient client) {
    return client.status.readiness().obstacles().isEmpty();
  }

  boolean isReportedBy(SimClient client) {
    return client.status.readiness().obstacles().stream()
        .anyMatch(remark -> remark.contains(ADDRESS.toString()));
  }

  void start(SimNode named, long epoch) {
    world.log("a Sentinel starts, and names %s in epoch %d", named, epoch);
    running = true;
    world.hasSentinel = true;
    Hello hello = new Hello(ADDRESS, "a".repeat(40), epoch, Setup.GROUP, named.address, epoch);
    clock.after(HELLO_MILLIS, () -> sayHello(HelloCodec.encode(hello)));
    clock.after(CONVERT_MILLIS, () -> convertMasters(named));
  }

  void stop() {
    world.log("the Sentinel stops");
    running = false;
    world.hasSentinel = false;
  }

  private void sayHello(String text) {
    if (!running) {
      return;
    }
    for (SimNode node : world.nodes) {
      for (SimConnection c : node.isRunning() ? node.connections : List.<SimConnection>of()) {
        if (!c.channels.isEmpty() && c.client.mayLead) {
          c.reply(
              () -> c.client.feed(new ElectionInput.Message(c.address, HelloCodec.CHANNEL, text)));
        }
      }
    }
    clock.after(HELLO_MILLIS, () -> sayHello(text));
  }

  /** A Sentinel reconfigures nodes only while its own master reports that role. */
  private void convertMasters(SimNode named) {
    if (!running) {
      return;
    }
    for (SimNode node : world.installed()) {
      if (named.alive && named.isMaster() && node != named && node.isRunning() && node.isMaster()) {
        convert(node, named);
      }
    }
    clock.after(HELLO_MILLIS, () -> convertMasters(named));
  }
}
