package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;

/** The Redis server at one address: its process, its configuration and its clients. */
final class SimNode extends Host {
  final NodeAddress address;

  final Replication replication;
  final List<SimConnection> connections = new ArrayList<>();

  /** What the clients list: a host name, or else the address. */
  NodeAddress name;

  NodeData data;
  boolean alive;
  boolean removed;
  boolean foreign;
  String runId = "";

  /** The value of {@link Register#SETTING}. */
  String setting;

  long writesPausedUntil;
  long loadingUntil;

  /** Until this time, the node pauses writes and reports that it is shutting down. */
  long shutdownAt;

  /** Until this time, a load balancer refuses new connections to the running server. */
  long refusesUntil;

  private final ElectionWorld world;
  private final SimClock clock;
  private String savedSetting;
  private NodeAddress savedMaster;
  private long startedAt;
  private long lastClientId;

  /**
   * @param master the one in the configuration file; {@code null} for a master
   */
  SimNode(ElectionWorld world, NodeAddress address, NodeData data, NodeAddress master) {
    this.world = world;
    this.address = address;
    this.data = data;
    name = address;
    clock = world.clock;
    replication = new Replication(world, this);
    savedMaster = master;
    savedSetting = world.setup.operatorWords();
    setting = savedSetting;
  }

  /** Starts the process that runs when the simulation begins, an hour ago. */
  void startEarlier() {
    alive = true;
    runId = clock.newId();
    startedAt = clock.now - 3_600_000;
    replication.startLinked(savedMaster);
    data.save();
  }

  /** With {@code copies}, servers start with {@code --replicaof 127.0.0.1 1}, as documented. */
  void start(long loadingMillis) {
    silent = false;
    foreign = false;
    if (!removed && world.dns.isName(name)) {
      world.dns.set(name, address, clock.now);
    }
    alive = true;
    runId = clock.newId();
    startedAt = clock.now;
    loadingUntil = clock.now + loadingMillis;
    lastClientId = 0;
    setting = savedSetting;
    NodeAddress master = world.setup.startsWithoutRole() ? CoreAction.Detach.NOBODY : savedMaster;
    replication.start(master, data.load(clock.newId(), master != null));
    world.log("%s starts as a replica of %s, with %s", this, master, data);
  }

  /**
   * @param notifies false for a power cut, which leaves the clients' connections half-open
   */
  void crash(boolean notifies) {
    world.log("%s crashes", this);
    alive = false;
    stoppedUntil = 0;
    writesPausedUntil = 0;
    shutdownAt = 0;
    List.copyOf(connections).forEach(connection -> connection.closeAtNode(notifies));
    replication.dropReplicas();
  }

  /** Lets a child process keep the open connections for this long. The crash must follow. */
  void leaveSocketsToChild(long millis) {
    world.log("a child of %s holds its sockets for %d ms", this, millis);
    List.copyOf(connections).forEach(connection -> connection.orphan(millis));
    world.nodes.forEach(other -> other.replication.orphan(this, millis));
  }

  /** Exchanges everything that follows a pod to its next address. */
  void swapWith(SimNode other) {
    SimNode spare = new SimNode(world, address, data, null);
    spare.takeOver(this);
    takeOver(other);
    other.takeOver(spare);
  }

  void takeOver(SimNode other) {
    name = world.dns.isName(other.name) ? other.name : address;
    data = other.data;
    removed = other.removed;
    savedSetting = other.savedSetting;
    savedMaster = other.savedMaster;
  }

  /** Starts another application's server at this vacant address, with its saved election state. */
  void startForeign(String state, boolean master) {
    data = data.foreign(clock.newId());
    savedSetting = (world.setup.operatorWords() + " " + state).strip();
    savedMaster = null;
    start(0);
    replication.start(master ? null : CoreAction.Detach.NOBODY, false);
    foreign = true;
    world.log("%s is a foreign server", this);
  }

  long accept(SimConnection connection) {
    connections.add(connection);
    return ++lastClientId;
  }

  /** {@code CONFIG REWRITE}. Returns whether it has succeeded. */
  boolean rewrite() {
    if (world.setup.hasFiles()) {
      savedSetting = setting;
      savedMaster = replication.master;
    }
    return world.setup.hasFiles();
  }

  /** {@code CLIENT KILL TYPE normal} and {@code TYPE pubsub}, which spare their sender. */
  void dismissClients(SimConnection sender) {
    for (SimConnection other : List.copyOf(connections)) {
      if (other != sender) {
        other.closeAtNode(true);
      }
    }
  }

  boolean isMaster() {
    return replication.master == null;
  }

  boolean isLoading() {
    return clock.now < loadingUntil;
  }

  boolean isRunning() {
    return alive && stoppedUntil <= clock.now && !isLoading();
  }

  boolean takesWrites() {
    return isRunning() && isMaster() && Math.max(writesPausedUntil, shutdownAt) <= clock.now;
  }

  boolean hasValidRegister() {
    return alive && setting.contains(":" + runId + ":");
  }

  InfoReport info() {
    InfoReport.Data held = data.info((clock.now - startedAt) / 1_000);
    List<NodeAddress> replicas = new ArrayList<>();
    for (SimNode other : world.nodes) {
      if (other.replication.isConnectedTo(this)) {
        replicas.add(other.address);
      }
    }
    return new InfoReport(
        runId,
        isMaster(),
        replicas,
        replication.master,
        replication.up,
        replication.isSyncing(),
        replication.downSeconds(),
        100,
        isMaster() || replication.knowsOffset ? held.offset() : 1,
        true,
        false,
        shutdownAt > clock.now ? "shutdown_in_milliseconds:" + (shutdownAt - clock.now) : "",
        isLoading() ? new InfoReport.Data(held.history(), 0, true) : held);
  }

  @Override
  public String toString() {
    return address.host();
  }
}
