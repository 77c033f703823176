package io.github.jedisfailover.internal.discovery.port;

import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.port.PortState;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the state of a port, and confirms its master on one thread. All lookups that arrive during
 * a check share the next one. Thread-safe.
 */
@NullMarked
final class MasterConfirmation implements AutoCloseable {
  private static final Log log = Log.of(MasterConfirmation.class);

  /** How long a lookup waits for the master's reply. */
  private static final long LOOKUP_MILLIS = 1_000;

  /** A restart ends the connection sooner, so a master that is silent for this long is busy. */
  private static final long BUSY_MILLIS = 200;

  private static final long PERIOD_MILLIS = 1_000;
  private static final long RETRY_MILLIS = 100;

  private final String owner;
  private final BiFunction<NodeAddress, MasterProcess, MasterProbe> probes;
  private final Predicate<NodeAddress> mayWrite;
  private final ClosableGate gate = new ClosableGate();

  // Guarded by the gate:
  private PortState state = PortState.STARTING;
  private @Nullable MasterProbe probe; // Null if the state has no candidate.
  private boolean rejected; // Whether this probe's last check has failed.
  private long requested;
  private long answered;
  private long checkBegan = Long.MAX_VALUE; // That value means that no check is running.

  private record Check(long number, @Nullable MasterProbe probe) {}

  /**
   * @param mayWrite whether this master may take writes now, if it is healthy
   */
  MasterConfirmation(
      String owner,
      BiFunction<NodeAddress, MasterProcess, MasterProbe> probes,
      Predicate<NodeAddress> mayWrite) {
    this.owner = owner;
    this.probes = probes;
    this.mayWrite = mayWrite;
  }

  /** Takes the client's next topology. Never blocks. */
  void follow(PortState topology) {
    gate.change(
        () -> {
          PortState next = topology.after(state);
          boolean same = next.hasSameCandidate(state);
          if (!same) {
            replaceProbe(next.candidate().map(at -> probes.apply(at, next.inUse())).orElse(null));
          }
          state = next.withConfirmed(same && state.confirmed());
          requested++;
        });
  }

  /** A check that waits for a frozen master must not delay the news of its successor. */
  private void replaceProbe(@Nullable MasterProbe next) {
    if (probe != null) {
      probe.cut();
    }
    probe = next;
    rejected = false;
  }

  /** Returns the state with the result of the last check. */
  PortState latest() {
    return gate.call(() -> state);
  }

  /**
   * Returns a state that is confirmed by a check which began after this call. A busy master stays
   * confirmed, as it does with Sentinel.
   *
   * @param evenIfDown whether that includes a busy master that the client has marked as down
   */
  PortState fresh(boolean evenIfDown) throws InterruptedException {
    long number = gate.call(() -> probe == null || rejected ? Long.MAX_VALUE : ++requested);
    if (number != Long.MAX_VALUE) {
      gate.await(() -> answered >= number || isOverdue(), BUSY_MILLIS);
      gate.await(() -> answered >= number || isBusy(), LOOKUP_MILLIS - BUSY_MILLIS);
    }
    return gate.call(
        () ->
            state.withConfirmed(
                answered >= number && state.confirmed()
                    || isBusy() && (evenIfDown || state.isUsable())));
  }

  private boolean isBusy() {
    return !rejected
        && probe != null
        && probe.isVerified()
        && state.master().filter(mayWrite).isPresent();
  }

  private boolean isOverdue() {
    return checkBegan <= MonotonicClock.SYSTEM.millis() - BUSY_MILLIS;
  }

  private Check begin() {
    checkBegan = MonotonicClock.SYSTEM.millis();
    return new Check(requested, probe);
  }

  /** Checks the master until this is closed, and reports the state after each check. */
  void run(Consumer<PortState> receiver) {
    try {
      long pause;
      do {
        Check check = gate.call(this::begin);
        boolean passed = check.probe() != null && passes(check.probe());
        boolean busy = check.probe() != null && check.probe().wasBusy();
        PortState result = gate.call(() -> finish(check, passed, busy));
        if (result != null) {
          receiver.accept(result);
        }
        pause = passed && !busy || check.probe() == null ? PERIOD_MILLIS : RETRY_MILLIS;
      } while (gate.await(() -> requested > answered, pause));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean passes(MasterProbe master) {
    String objection = master.objection();
    if (!objection.isEmpty()) {
      log.debug("[{}] The Sentinel port withholds the master: {}", owner, objection);
    }
    return objection.isEmpty() && latest().master().filter(mayWrite).isPresent();
  }

  /** Returns null if the candidate has changed during the check. */
  private @Nullable PortState finish(Check check, boolean passed, boolean busy) {
    checkBegan = Long.MAX_VALUE;
    if (!Objects.equals(check.probe(), probe)) {
      return null;
    }
    answered = check.number();
    rejected = !passed;
    state = state.withConfirmed(passed && (!busy || state.isUsable()));
    return state;
  }

  @Override
  public void close() {
    gate.close();
    gate.change(() -> replaceProbe(null));
  }
}
