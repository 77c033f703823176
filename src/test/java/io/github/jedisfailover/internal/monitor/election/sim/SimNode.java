package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.internal.monitor.core.sim.SimScript;
import io.github.jedisfailover.internal.monitor.election.register.Register;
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
  SimConfigFile file;
  boolean alive;
  boolean removed;
  boolean foreign;
  String runId = "";

  /** Whether this process has run {@code REPLICAOF}. */
  boolean hasAssignedRole;

  /** The value of {@link Register#SETTING}. */
  String setting;

  /** {@code null} unless a script blocks the node. */
  SimScript script;

  long writesPausedUntil;
  long loadingUntil;

  /** Until this time, the node pauses writes and reports that it is shutting down. */
  long shutdownAt;

  /** Until this time, a load balancer refuses new connections to the running server. */
  long refusesUntil;

  private final ElectionWorld world;
  private final SimClock clock;
  private long rewritingUntil;
  private long childExitsAt;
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
    file = new SimConfigFile(world.setup.operatorWords(), master);
    setting = file.setting;
  }

  /** Replaces the operator's words, before any client has started. */
  void declare(String words) {
    file.operatorWords = words;
    file.setting = words;
    setting = words;
  }

  /** Starts the process that runs when the simulation begins, an hour ago. */
  void startEarlier() {
    alive = true;
    runId = clock.newId();
    startedAt = clock.now - 3_600_000;
    replication.startLinked(file.master);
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
    hasAssignedRole = false;
    setting = file.setting;
    world.routes.started(this);
    NodeAddress master = world.startsWithoutRole() ? CoreAction.Detach.NOBODY : file.master;
    replication.start(master, data.load(clock.newId(), master != null));
    world.log("%s starts as a replica of %s, with %s", this, master, data);
  }

  /**
   * @param notifies false for a power cut, which leaves the clients' connections half-open
   */
  void crash(boolean notifies) {
    world.log("%s crashes", this);
    alive = false;
    script = null;
    rewritingUntil = 0;
    world.records.crashed(this);
    noteForgotten();
    stoppedUntil = 0;
    writesPausedUntil = 0;
    shutdownAt = 0;
    List.copyOf(connections).forEach(connection -> connection.closeAtNode(notifies));
    replication.dropReplicas();
  }

  /** Whether a child of a crashed process still holds sockets at this address. */
  boolean hasLingeringChild() {
    return clock.now < childExitsAt;
  }

  /** Lets a child process keep the open connections for this long. The crash must follow. */
  void leaveSocketsToChild(long millis) {
    world.log("a child of %s holds its sockets for %d ms", this, millis);
    childExitsAt = Math.max(childExitsAt, clock.now + millis);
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
    file = other.file;
  }

  /** Starts another application's server at this vacant address, with its saved election state. */
  void startForeign(String state, boolean master) {
    data = data.foreign(clock.newId());
    file = new SimConfigFile(world.setup.operatorWords(), null);
    file.setting = (world.setup.operatorWords() + " " + state).strip();
    start(0);
    replication.start(master ? null : CoreAction.Detach.NOBODY, false);
    foreign = true;
    world.log("%s is a foreign server", this);
  }

  long accept(SimConnection connection) {
    connections.add(connection);
    return ++lastClientId;
  }

  /**
   * {@code CONFIG REWRITE}. Returns whether it succeeds. The server does nothing else meanwhile,
   * and replaces the file atomically at some point, so a crash can leave either version.
   */
  boolean rewrite() {
    if (!world.setup.hasFiles()) {
      return false;
    }
    boolean succeeds = clock.now >= file.failsUntil;
    world.log("%s %s its file", this, succeeds ? "rewrites" : "fails to rewrite");
    world.count(Tally.FAILED_REWRITES, succeeds ? 0 : 1);
    world.count(Tally.SLOW_REWRITES, file.rewriteMillis >= 1_000 ? 1 : 0);
    rewritingUntil = clock.now + file.rewriteMillis;
    stoppedUntil = Math.max(stoppedUntil, rewritingUntil);
    inThisProcess(
        file.rewriteMillis == 0 ? 0 : clock.between(1, file.rewriteMillis) - 1,
        () -> {
          file.faulty = !succeeds;
          if (succeeds) {
            file.setting = setting;
            file.master = replication.master;
          }
        });
    return succeeds;
  }

  /** Runs the action as soon as no rewrite blocks the server, unless it crashes first. */
  void afterRewrite(Runnable action) {
    inThisProcess(rewritingUntil - clock.now, action);
  }

  private void inThisProcess(long millis, Runnable action) {
    if (millis <= 0) {
      action.run();
      return;
    }
    String process = runId;
    clock.after(
        millis,
        () -> {
          if (alive && runId.equals(process)) {
            action.run();
          }
        });
  }

  /** Copies the disk. The result restores that copy, and must run while the node is stopped. */
  Runnable backUp() {
    SimConfigFile oldFile = file.copy();
    NodeData oldData = data.sibling();
    oldData.copyAll(data);
    return () -> {
      world.log("the disk of %s is restored", this);
      world.count(Tally.LOST_DISKS, 1);
      world.count(Tally.RESTORED_DISKS, 1);
      data.copyAll(oldData);
      file.setting = oldFile.setting;
      file.master = oldFile.master;
      file.faulty = true;
      noteForgotten();
    };
  }

  private void noteForgotten() {
    if (file.faulty && file.forgotten == null) {
      file.forgotten = Register.parse(setting);
    }
  }

  @Override
  void mend() {
    super.mend();
    stoppedUntil = rewritingUntil;
  }

  /** {@code CLIENT KILL TYPE normal} and {@code TYPE pubsub}, which spare their sender. */
  void dismissClients(SimConnection sender) {
    for (SimConnection other : List.copyOf(connections)) {
      if (other != sender) {
        other.closeAtNode(true);
      }
    }
  }

  /** The busy threshold is a sixth of {@code downAfter}, as with the defaults. */
  void runScript(boolean function, boolean killable) {
    script = new SimScript(clock.now, function, killable);
    stoppedUntil = clock.now + world.downAfter / 6;
    world.log("%s runs %s", this, script);
  }

  void endScript() {
    world.log("the script on %s ends", this);
    script = null;
  }

  /** Returns the reply to {@code SCRIPT KILL} or {@code FUNCTION KILL}. */
  String killScript(boolean function) {
    String reply = script == null ? SimScript.NOT_BUSY : script.replyToKill(function);
    if (reply.equals(SimScript.OK)) {
      world.count(Tally.KILLED_SCRIPTS, 1);
      endScript();
    }
    return reply;
  }

  boolean isMaster() {
    return replication.master == null;
  }

  boolean isLoading() {
    return clock.now < loadingUntil;
  }

  boolean isRunning() {
    return alive && stoppedUntil <= clock.now && !isLoading() && script == null;
  }

  boolean takesWrites() {
    return isRunning() && isMaster() && Math.max(writesPausedUntil, shutdownAt) <= clock.now;
  }

  boolean hasValidRegister() {
    return alive && setting.contains(":" + runId + ":");
  }

  InfoReport info() {
    // Redis subtracts two times in whole seconds, which can overstate its uptime.
    InfoReport.Data held = data.info(clock.now / 1_000 - startedAt / 1_000);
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
        isLoading() ? new InfoReport.Data(held.history(), 0, true) : held,
        new InfoReport.Signs(List.of(), 0, errors()));
  }

  /** A third of the processes report a rejected command every 7 s. Their data stay intact. */
  private long errors() {
    return world.reportsErrors && runId.hashCode() % 3 == 0 ? (clock.now - startedAt) / 7_000 : 0;
  }

  @Override
  public String toString() {
    return address.host();
  }
}
