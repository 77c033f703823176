package io.github.jedisfailover.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** One thread of the application. It runs its program until it is stopped. */
final class Worker {
  private final Client client;
  private final Program program;
  private final Rereads rereads;
  private final PhaseModel model;
  private final StepChecker checker;
  private final List<StepChecker.Result> history = new ArrayList<>();
  private final AtomicLong succeeded = new AtomicLong();
  private final BooleanSupplier interruptsBeforeStep;
  private final Caller caller;
  private final Thread thread;
  private volatile boolean stopping;
  private volatile Step current;

  Worker(int number, Client client, Scenario scenario, PhaseModel model) {
    this.client = client;
    Phase phase = model.guarantees().phase();
    program = scenario.program(phase, number);
    rereads = scenario.rereads(phase, number);
    interruptsBeforeStep = scenario.interruptsBeforeSteps(phase, number);
    this.model = model;
    checker = new StepChecker(model);
    caller = new Caller(scenario.threads(), "thread-" + number, self -> run(number));
    thread = caller.thread();
    thread.setUncaughtExceptionHandler(
        (t, e) ->
            model
                .violations()
                .add(
                    Violation.Kind.ABORTED,
                    current
                        + " ended its thread: "
                        + e
                        + " at "
                        + Arrays.toString(e.getStackTrace())));
  }

  private void run(int number) {
    try (Session session = client.sessionOf(number)) {
      while (!stopping) {
        Step step = program.next();
        StepChecker.Result result = run(session, step);
        // Rereads do not count as progress, because the cache can serve them without a master.
        for (Step reread : rereads.after(step)) {
          model.cacheAudit().include(reread);
          run(session, reread);
        }
        if (result.observations().stream().anyMatch(this::mayTakeEffectLater)) {
          program.retireKeys();
        }
        if (result.succeeded()) {
          succeeded.incrementAndGet();
        } else {
          Waiting.hold(
              2); // An application backs off too, and a busy loop would starve the servers.
        }
      }
    }
  }

  private StepChecker.Result run(Session session, Step step) {
    current = step;
    if (interruptsBeforeStep.getAsBoolean()) {
      caller.interrupt();
    }
    StepChecker.Result result =
        checker.check(step, caller, () -> Execution.run(client, session, step));
    if (model.guarantees().equalsJedis()) {
      history.add(result);
    }
    return result;
  }

  private boolean mayTakeEffectLater(Observation observation) {
    return observation.outcome().kind() == Outcome.Kind.UNKNOWN
        || model.guarantees().mayRepeat(observation);
  }

  void start() {
    thread.start();
  }

  void interrupt() {
    caller.interrupt();
  }

  void requestStop() {
    stopping = true;
  }

  boolean hasStopped() {
    return !thread.isAlive();
  }

  long succeededSteps() {
    return succeeded.get();
  }

  /** Returns the steps of a phase without faults. The thread must have stopped. */
  List<StepChecker.Result> history() {
    return history;
  }

  /** Checks the final data of this thread's keys. The thread must have stopped. */
  void audit(Snapshot data) {
    checker.audit(data);
  }

  @Override
  public String toString() {
    return thread.getName()
        + " in "
        + current
        + " at "
        + Stream.of(thread.getStackTrace()).limit(16).toList();
  }
}
