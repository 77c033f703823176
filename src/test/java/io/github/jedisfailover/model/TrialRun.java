package io.github.jedisfailover.model;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testing.RedisNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Holds the clients, the threads and the findings of one attempt at a {@link Trial}. */
final class TrialRun implements AutoCloseable {
  private static final int WARM_READS = 6;

  private final Setup setup;
  private final Deployment deployment;
  private final Stalls stalls;
  private final long start = System.nanoTime();
  private final Violations violations = new Violations();
  private final Violations suspicions = new Violations();
  private final List<RedisFailover> clients = new ArrayList<>();
  private final List<VersionReader> readers = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean stopping;

  TrialRun(Setup setup, Deployment deployment) {
    this.setup = setup;
    this.deployment = deployment;
    deployment.heal();
    FaultInjector.operate(deployment.group().master(), "FLUSHALL");
    stalls = new Stalls(deployment.endpoints().nodes());
  }

  Setup setup() {
    return setup;
  }

  Deployment deployment() {
    return deployment;
  }

  Stalls stalls() {
    return stalls;
  }

  Violations violations() {
    return violations;
  }

  /** Returns the violations that an overloaded machine can explain. */
  Violations suspicions() {
    return suspicions;
  }

  List<RedisFailover> clients() {
    return clients;
  }

  List<VersionReader> readers() {
    return readers;
  }

  /** Opens a client for each style, and replicates the first version of each reader's key. */
  void open(List<ReadStyle> styles) {
    for (ReadStyle style : styles) {
      RedisFailover client =
          setup
              .configure(RedisFailover.builder(), deployment.endpoints(), new CacheProbe())
              .durability(Durability.ASYNC)
              .consistency(style.consistency())
              .sharedConnections(style.shared())
              .readFrom(style.entry() == ReadStyle.Entry.VIEW ? setup.readFrom() : style.policy())
              .build();
      clients.add(client);
      for (int i = 0; i < style.threads(); i++) {
        readers.add(
            new VersionReader(
                style, client, "version:" + readers.size(), setup.client().isAsPool()));
      }
    }
    RedisNode master = deployment.group().master();
    readers.forEach(reader -> reader.writeAt(master));
    deployment.heal();
    startReaders(
        reader -> {
          for (int i = 0; i < WARM_READS && reader.style().warm(); i++) {
            check(reader);
          }
        });
    join();
  }

  /** Reads once. Only read-your-writes consistency may end at an unresponsive master. */
  void check(VersionReader reader) {
    reader
        .read()
        .ifPresent(
            violation -> {
              boolean explained =
                  violation.kind() == Violation.Kind.STALE_READ
                      && reader.style().demand() == ReadStyle.Demand.OWN_WRITES
                      && stalls.masterWasUnresponsiveSince(start);
              (explained ? suspicions : violations)
                  .add(violation.kind(), reader.style().toString(), violation.detail());
            });
  }

  /** Runs the task for each reader on its own thread. */
  void startReaders(Consumer<VersionReader> task) {
    readers.forEach(reader -> start(reader.style().toString(), () -> task.accept(reader)));
  }

  /** Runs a task that must not throw. */
  Thread start(String caller, Runnable task) {
    Thread thread =
        Waiting.startDaemon(
            "trial",
            () -> {
              try {
                task.run();
              } catch (RuntimeException | AssertionError e) {
                violations.add(
                    Violation.Kind.NEEDLESS_FAILURE,
                    caller,
                    caller + " threw " + e + ", caused by " + e.getCause());
              }
            });
    threads.add(thread);
    return thread;
  }

  /** Waits for a condition that the tasks bring about, or until one of them has ended. */
  void awaitTasks(String problem, BooleanSupplier condition) {
    require(problem, () -> condition.getAsBoolean() || !threads.stream().allMatch(Thread::isAlive));
  }

  boolean isStopping() {
    return stopping;
  }

  /** Asks the tasks to stop, and waits until they have. */
  void join() {
    stopping = true;
    require("a call does not return", () -> threads.stream().noneMatch(Thread::isAlive));
    threads.clear();
    stopping = false;
  }

  void require(String problem, BooleanSupplier condition) {
    if (!Waiting.until(condition)) {
      throw new IllegalStateException(problem + ". " + deployment.group().describe());
    }
  }

  /** Runs an action while the replicas serve reads but apply no writes. */
  static void whileLagging(List<RedisNode> replicas, Runnable action) {
    replicas.forEach(node -> FaultInjector.operate(node, "CLIENT", "PAUSE", "120000", "WRITE"));
    try {
      action.run();
    } finally {
      replicas.forEach(node -> FaultInjector.operate(node, "CLIENT", "UNPAUSE"));
    }
  }

  @Override
  public void close() {
    stopping = true;
    stalls.close();
    clients.forEach(RedisFailover::close);
  }
}
