package io.github.jedisfailover.comparison.sentinel;

import io.github.jedisfailover.comparison.sentinel.Workload.Write;
import io.github.jedisfailover.internal.base.runtime.AtExit;
import io.github.jedisfailover.testing.RedisServers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A master and its replicas. Node 0 is the initial master. */
final class Group implements AutoCloseable {
  private static final String SYNC_DELAY = "repl-diskless-sync-delay";

  private final Setup setup;
  private final Workspace workspace;
  private final Path program;
  private final List<Node> nodes = new CopyOnWriteArrayList<>();
  private final AtExit atExit = AtExit.run("end-comparison-servers", this::killAll);

  Group(Setup setup, Workspace workspace, Path program) {
    this.setup = setup;
    this.workspace = workspace;
    this.program = program;
  }

  /**
   * Starts the servers, loads the initial keys and waits until the replicas have them.
   *
   * @param fewestNodes the size to which the group is extended. Replicas beyond those of the setup
   *     are never promoted, so that the scenario keeps its candidates.
   */
  void provision(Ledger ledger, int fewestNodes) {
    Node master = addStandalone();
    master.start();
    if (setup.needsDebugCommand() && !master.info("redis_version").startsWith("6.")) {
      // Redis 6 rejects this option, and later releases accept it only at startup.
      master.addCommandLineOption("enable-debug-command local");
      master.restart();
    }
    List<String> pairs = new ArrayList<>();
    for (int i = 0; i < setup.workload().initialKeys(); i++) {
      Write write = Workload.initial(i);
      pairs.addAll(List.of(write.key(), write.value()));
      ledger.acknowledged(write, System.nanoTime());
    }
    master.command("MSET", pairs.toArray(String[]::new));

    // Only the initial synchronization skips the delay. The monitors start after it is restored.
    String defaultDelay = (String) ((List<?>) master.command("CONFIG", "GET", SYNC_DELAY)).get(1);
    master.configure(SYNC_DELAY, "0");
    for (int i = 0; i < setup.replicas(); i++) {
      addReplicaOf(master).start();
    }
    while (nodes.size() < fewestNodes) {
      addReplicaOf(master, "replica-priority 0").start();
    }
    Waiting.forStaging("the initial synchronization", this::isSynchronized);
    master.configure(SYNC_DELAY, defaultDelay);
  }

  /** Adds a node without a replication setting, and does not start it. */
  Node addStandalone() {
    return add(setup.serverOptions());
  }

  /** Adds a node that is configured as a replica, and does not start it. */
  Node addReplicaOf(Node master, String... moreOptions) {
    List<String> options = new ArrayList<>(setup.serverOptions());
    options.addAll(List.of(moreOptions));
    options.add("replicaof " + RedisServers.LOOPBACK + " " + master.port());
    return add(options);
  }

  private Node add(List<String> options) {
    Node node =
        new Node("node-" + nodes.size(), workspace, program, options, setup.hasConfigFile());
    nodes.add(node);
    return node;
  }

  Node node(int index) {
    return nodes.get(index);
  }

  List<Node> nodes() {
    return List.copyOf(nodes);
  }

  List<Node> running() {
    return nodes.stream().filter(Node::isRunning).toList();
  }

  /** Returns the running nodes that report the master role. */
  List<Node> masters() {
    return nodes.stream().filter(Node::isMaster).toList();
  }

  /** Returns the running nodes that report the replica role. */
  List<Node> replicas() {
    return running().stream().filter(node -> !node.isMaster()).toList();
  }

  /** Returns whether there is one master, and all other running nodes have all of its writes. */
  boolean isSynchronized() {
    List<Node> masters = masters();
    return masters.size() == 1
        && replicas().stream().allMatch(replica -> replica.replicatesFrom(masters.get(0)))
        && hasNoWriteInTransit();
  }

  /** Returns whether all writes have reached the connected replicas and the append-only files. */
  boolean hasNoWriteInTransit() {
    for (Node master : masters()) {
      long offset = master.offset();
      if (replicas().stream().anyMatch(r -> r.replicatesFrom(master) && r.offset() < offset)) {
        return false;
      }
    }
    return running().stream().allMatch(Node::hasFlushedAof);
  }

  /** Starts the stopped nodes in order, beginning with the initial master. */
  void startAll() {
    nodes.stream().filter(node -> !node.isRunning()).forEach(Node::start);
  }

  /** Shuts down the replicas and then the master, so that no failover is possible in between. */
  void stopAll() {
    replicas().forEach(Node::stop);
    running().forEach(Node::stop);
  }

  void killAll() {
    nodes.forEach(Node::kill);
  }

  @Override
  public void close() {
    killAll();
    atExit.cancel();
  }
}
