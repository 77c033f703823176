package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Queues the work for the core, which must not run while a commit is pending. */
@NullMarked
final class Inbox {
  private final Consumer<CoreInput> step;
  private final Deque<Runnable> tasks = new ArrayDeque<>();

  Inbox(Consumer<CoreInput> step) {
    this.step = step;
  }

  void feed(CoreInput input) {
    tasks.add(() -> step.accept(input));
  }

  /** Determines the input when its turn comes, because the earlier ones can make it obsolete. */
  void feedLazily(Supplier<Optional<CoreInput>> input) {
    tasks.add(() -> input.get().ifPresent(step));
  }

  /** The task may cause at most one proposal. */
  void add(Runnable task) {
    tasks.add(task);
  }

  boolean isEmpty() {
    return tasks.isEmpty();
  }

  void runNext() {
    tasks.remove().run();
  }
}
