package io.github.jedisfailover.model;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.model.InterruptedCall.Moment;
import io.github.jedisfailover.testing.RedisGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Interrupts one call at a time while all servers are healthy. Each call must keep the guarantees
 * of a phase. It may cost only its own connection, and must not move another thread's reads.
 */
record InterruptTrial(Caller.Kind threads, List<InterruptedCall> calls) implements Trial {
  private static final Phase WITHOUT_FAULT =
      new Phase(0, Fault.NONE, Phase.Load.MIXED, false, 0, 0, true, false, LeaderFault.NONE);

  /** A virtual thread waits 100 ms for a shared connection's reply. A platform thread waits on. */
  private static final int HOLD_MILLIS = 150;

  static InterruptTrial draw(Draw draw, Setup setup, Caller.Kind threads) {
    List<Moment> moments = new ArrayList<>(List.of(Moment.values()));
    if (setup.durability() != Durability.REPLICATED) {
      moments.remove(Moment.AWAITING_REPLICAS);
    }
    moments.addAll(List.copyOf(moments));
    List<InterruptedCall> calls = new ArrayList<>();
    while (!moments.isEmpty()) {
      Moment moment = moments.remove(draw.between(0, moments.size() - 1));
      calls.add(InterruptedCall.draw(draw, moment, calls.size()));
    }
    return new InterruptTrial(threads, calls);
  }

  @Override
  public void run(TrialRun run) {
    try (Bystander bystander = new Bystander(run);
        Deliveries deliveries = new Deliveries(run.deployment().endpoints().nodes())) {
      CacheProbe cache = new CacheProbe();
      StepChecker checker =
          new StepChecker(
              new PhaseModel(
                  new Guarantees(run.setup(), WITHOUT_FAULT),
                  run.violations(),
                  run.stalls(),
                  deliveries,
                  cache,
                  new CacheAudit(run.setup(), cache)));
      for (InterruptedCall call : calls) {
        bystander.checkUnaffectedBy(call.toString(), () -> run(run, call, bystander, checker));
      }
      checker.audit(Snapshot.of(run.deployment().group().master().address()));
    }
  }

  private void run(TrialRun run, InterruptedCall call, Bystander bystander, StepChecker checker) {
    CompletableFuture<StepChecker.Result> result = new CompletableFuture<>();
    Caller caller =
        new Caller(
            threads,
            "interrupted",
            self -> {
              if (call.moment() == Moment.BEFORE) {
                self.interrupt();
              }
              result.complete(
                  checker.check(call.step(), self, () -> execute(bystander.client(), call.step())));
            });
    caller.thread().setUncaughtExceptionHandler((thread, e) -> result.completeExceptionally(e));
    RedisGroup group = run.deployment().group();
    Runnable atMaster = () -> interrupt(run, call, caller, bystander::seesBlockedCall);
    Runnable onceApplied = () -> interrupt(run, call, caller, () -> bystander.seesApplied(call));
    Runnable afterDelay = () -> interrupt(run, call, caller, () -> true);
    switch (call.moment()) {
      case BEFORE -> caller.thread().start();
      case READING, WRITING, BLOCKED -> afterDelay.run();
      case AT_FULL_POOL -> bystander.withFullPool(afterDelay);
      case AT_PAUSED_MASTER -> TrialRun.whileLagging(List.of(group.master()), atMaster);
      case AWAITING_REPLICAS -> TrialRun.whileLagging(group.replicas(), onceApplied);
    }
    run.require(call + " does not return", result::isDone);
    Observation first = result.join().observations().get(0);
    if (call.isKnownToBeSent() && first.wasRefused()) {
      run.violations().add(Violation.Kind.SENT_WRITE_REFUSED, call + " -> " + first.outcome());
    }
  }

  private static Execution execute(Client client, Step step) {
    try (Session session = client.session()) {
      return Execution.run(client, session, step);
    }
  }

  private static void interrupt(
      TrialRun run, InterruptedCall call, Caller caller, BooleanSupplier isDue) {
    caller.thread().start();
    run.require(call + " does not reach the master", isDue);
    Waiting.hold(call.delayMillis());
    caller.interrupt();
    for (int i = 0; i < HOLD_MILLIS && caller.thread().isAlive(); i += 10) {
      Waiting.hold(10);
    }
  }

  @Override
  public String toString() {
    return "InterruptTrial of " + calls.size() + " calls";
  }
}
