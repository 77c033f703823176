package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.client.lag.QueryBudget;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;

/** Holds the {@link QueryBudget} that all reads of one client share. Thread-safe. */
@NullMarked
public final class OffsetQueries {
  private final AtomicReference<QueryBudget> budget;

  public OffsetQueries(long now) {
    budget = new AtomicReference<>(QueryBudget.unused(now));
  }

  /** Returns whether this read queries the offset. Only one of several concurrent reads does. */
  boolean claim(long now, boolean required) {
    while (true) {
      QueryBudget known = current();
      QueryBudget next = known.afterQuery(now, required);
      if (next.equals(known)) {
        return false;
      }
      if (budget.compareAndSet(known, next)) {
        return true;
      }
    }
  }

  /** Most replica reads come here, so it writes only if there is a debt, and never retries. */
  void movedRead(long now) {
    QueryBudget known = current();
    QueryBudget next = known.afterMovedRead(now);
    if (!next.equals(known)) {
      budget.compareAndSet(known, next);
    }
  }

  void wastedAttempt(long now) {
    budget.updateAndGet(known -> known.afterWastedAttempt(now));
  }

  private QueryBudget current() {
    return Objects.requireNonNull(budget.get());
  }
}
