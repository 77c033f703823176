package io.github.jedisfailover.model;

import io.github.jedisfailover.testsupport.AbsentRetries;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Runs the client and its threads in this JVM. */
final class LocalApplication implements Application {
  private final Scenario scenario;
  private final Client client;
  private final Stalls stalls;
  private final Deliveries deliveries;
  private final CacheProbe cache = new CacheProbe();
  private final CacheAudit cacheAudit;
  private final Violations violations = new Violations();
  private final List<Worker> workers = new CopyOnWriteArrayList<>();
  private final LongAdder absentRetries = new LongAdder();
  private PhaseModel model;
  private Optional<Thread> interrupter = Optional.empty();

  LocalApplication(Scenario scenario, Endpoints endpoints) {
    this.scenario = scenario;
    client =
        Client.open(
            scenario.setup(),
            endpoints,
            cache,
            builder -> {
              if (scenario.setup().retryWrites()) {
                builder.metrics(new AbsentRetries(absentRetries::increment));
              }
            });
    cacheAudit = new CacheAudit(scenario.setup(), cache);
    stalls = new Stalls(endpoints.nodes());
    deliveries = new Deliveries(endpoints.nodes());
  }

  @Override
  public void awaitLead() {
    require("the client does not take the lead", () -> client.dump().get().contains(Peer.LEADS));
  }

  @Override
  public void begin(Phase phase, NodeAddress master) {
    deliveries.awaitDelivered(master);
    model =
        new PhaseModel(
            new Guarantees(scenario.setup(), phase),
            violations,
            stalls,
            deliveries,
            cache,
            cacheAudit);
    workers.clear();
    for (int i = 0; i < scenario.setup().threads(); i++) {
      workers.add(new Worker(i, client, scenario, model));
    }
    workers.forEach(Worker::start);
    if (phase.interrupts()) {
      Draw draw = scenario.interruptChoices(phase);
      interrupter = Optional.of(Waiting.startDaemon("interrupter", () -> interruptAtRandom(draw)));
    }
  }

  private void interruptAtRandom(Draw draw) {
    while (!Thread.currentThread().isInterrupted()) {
      draw.from(workers).interrupt();
      Waiting.hold(draw.magnitude(2, 200));
    }
  }

  @Override
  public void awaitSteps(int count) {
    long target = succeededSteps() + count;
    require("no steps succeed", () -> succeededSteps() >= target);
  }

  private long succeededSteps() {
    return workers.stream().mapToLong(Worker::succeededSteps).sum();
  }

  @Override
  public void end() {
    interrupter.ifPresent(Thread::interrupt);
    require("the interrupts do not end", () -> interrupter.filter(Thread::isAlive).isEmpty());
    // The first step that ends may have begun before the fault was over.
    Map<Worker, Long> targets =
        workers.stream().collect(Collectors.toMap(w -> w, w -> w.succeededSteps() + 2));
    require(
        "a thread does not recover",
        () ->
            workers.stream().allMatch(w -> w.succeededSteps() >= targets.get(w) || w.hasStopped()));
    workers.forEach(Worker::requestStop);
    require("a call does not return", () -> workers.stream().allMatch(Worker::hasStopped));
  }

  private void require(String problem, BooleanSupplier condition) {
    if (!Waiting.until(condition)) {
      violations.add(Violation.Kind.NO_PROGRESS, problem + ": " + workers);
      throw new IllegalStateException(violations.drain().toString());
    }
  }

  @Override
  public List<Violation> audit(NodeAddress master) {
    deliveries.awaitDelivered(master);
    Snapshot data = Snapshot.of(master);
    workers.forEach(worker -> worker.audit(data));
    model.audit(data);
    cacheAudit.run(client, master, violations);
    Leftovers.check(client, violations);
    if (model.guarantees().equalsJedis()) {
      Reference.compare(scenario.setup(), workers, data, violations);
    }
    return violations.drain();
  }

  @Override
  public long cacheHits() {
    return client.cacheHits().getAsLong();
  }

  @Override
  public long absentRetries() {
    return absentRetries.sum();
  }

  @Override
  public void whilePaused(Runnable action) {
    throw new IllegalStateException("only an application in a child JVM can be paused");
  }

  @Override
  public void close() {
    interrupter.ifPresent(Thread::interrupt);
    workers.forEach(Worker::requestStop);
    stalls.close();
    deliveries.close();
    client.close();
  }
}
