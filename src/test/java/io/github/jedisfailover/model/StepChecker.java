package io.github.jedisfailover.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisDataException;

/** Checks the steps of one thread against the guarantees and the models. Not thread-safe. */
final class StepChecker {
  /** The error replies with which a server refuses a command during a fault. */
  private static final Pattern REFUSAL =
      Pattern.compile(
          "(READONLY You can't|LOADING Redis|LOADING Valkey|MASTERDOWN Link|UNBLOCKED force"
              + "|EXECABORT Transaction|NOSCRIPT No matching).*",
          Pattern.DOTALL);

  private final PhaseModel model;
  private final Guarantees guarantees;
  private final Map<String, KeyModel> keys = new HashMap<>();
  private final Map<String, Long> writtenAt = new HashMap<>();
  private String previous = "nothing";

  StepChecker(PhaseModel model) {
    this.model = model;
    guarantees = model.guarantees();
  }

  /** Runs the step, checks it, and returns what was observed. */
  Result check(Step step, Caller caller, Supplier<Execution> runner) {
    long floor = model.counter().floor();
    long stalledBefore = model.stalls().jvmStalledNanos();
    long start = System.nanoTime();
    Execution execution = runner.get();
    Caller.Interrupt interrupt = caller.takeInterrupt();
    if (interrupt == Caller.Interrupt.LOST) {
      report(Violation.Kind.INTERRUPT_LOST, step + " cleared the flag -> " + execution.outcome(0));
    }
    boolean mayFail = interrupt != Caller.Interrupt.NONE || guarantees.mayFail(step);
    checkDeadline(
        step, execution, Duration.ofNanos(model.stalls().jvmStalledNanos() - stalledBefore));
    execution.failures().stream()
        .distinct()
        .forEach(failure -> checkFailure(step, failure, mayFail));
    boolean mayBeStale =
        guarantees.mayReadStale(model.stalls().masterWasUnresponsiveSince(start))
            && !isCurrentFromCache(step, start);
    recordWrites(step);
    List<Observation> observations = new ArrayList<>();
    for (int i = 0; i < step.commands().size(); i++) {
      observations.add(
          new Observation(step, step.commands().get(i), execution.outcome(i), mayBeStale));
    }
    if (step.form() == Step.Form.SUBSCRIPTION) {
      checkMessages(observations, execution.messages());
    } else {
      observations.forEach(observation -> observe(observation, floor));
    }
    previous = step.number() + " " + step.form();
    return new Result(step, observations, execution.messages(), execution.failures().isEmpty());
  }

  /** Other threads may have written a shared key at any time. */
  private boolean isCurrentFromCache(Step step, long start) {
    long lastWrite = writtenAt.getOrDefault(step.commands().get(0).key(), start);
    return model.cache().hasServed(step)
        && guarantees.cacheIsCurrent(Duration.ofNanos(start - lastWrite));
  }

  private void recordWrites(Step step) {
    long now = System.nanoTime();
    step.commands().stream()
        .filter(c -> c.verb().writes() && Family.PRIVATE.contains(c.family()))
        .forEach(c -> writtenAt.put(c.key(), now));
  }

  /** What one step produced. */
  record Result(
      Step step, List<Observation> observations, List<String> messages, boolean succeeded) {}

  void audit(Snapshot data) {
    keys.forEach((key, keyModel) -> keyModel.audit(data.content(key)));
  }

  private void checkDeadline(Step step, Execution execution, Duration stalled) {
    Optional<Duration> limit = guarantees.deadline(step).map(stalled::plus);
    if (limit.isPresent() && execution.slowestCall().compareTo(limit.get()) > 0) {
      report(
          Violation.Kind.DEADLINE_MISSED,
          "a call took %d ms, and %d ms are allowed, in %s -> %s"
              .formatted(
                  execution.slowestCall().toMillis(),
                  limit.get().toMillis(),
                  step,
                  execution.outcome(0)));
    }
  }

  private void checkFailure(Step step, RuntimeException failure, boolean mayFail) {
    Violation.Kind kind = null;
    if (failure instanceof JedisDataException) {
      kind =
          REFUSAL.matcher(String.valueOf(failure.getMessage())).matches()
              ? null
              : Violation.Kind.FOREIGN_REPLY;
    } else if (!guarantees.documents(step, failure)) {
      kind = Violation.Kind.UNDOCUMENTED_EXCEPTION;
    }
    if (kind == null && !mayFail) {
      kind = Violation.Kind.NEEDLESS_FAILURE;
    }
    if (kind != null) {
      String origin =
          Stream.of(failure.getStackTrace())
              .limit(4)
              .map(frame -> "\n      at " + frame)
              .collect(Collectors.joining());
      String cause = failure.getCause() == null ? "" : ", caused by " + failure.getCause();
      report(kind, topic(failure), step + " threw " + failure + cause + origin);
    }
  }

  /** Returns the type of an exception and the gist of its root cause. */
  private static String topic(RuntimeException failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    String message = String.valueOf(root.getMessage());
    String gist =
        message.contains(Command.RAISED_BY) ? "script" : message.replaceAll("\\d|@.*", "");
    return failure.getClass() + " " + gist;
  }

  private void checkMessages(List<Observation> publications, List<String> messages) {
    List<String> unexplained = new ArrayList<>(messages);
    for (Observation publication : publications) {
      String message = publication.command().key() + " " + publication.command().token();
      int count = Collections.frequency(messages, message);
      unexplained.removeIf(message::equals);
      if (count > (publication.wasRefused() ? 0 : 1)) {
        report(
            count > 1 ? Violation.Kind.APPLIED_TWICE : Violation.Kind.APPLIED_DESPITE_REFUSAL,
            "the subscriber received " + count + " messages from " + publication);
      }
    }
    if (!unexplained.isEmpty()) {
      report(Violation.Kind.FOREIGN_REPLY, publications.get(0).step() + " received " + unexplained);
    }
  }

  private void observe(Observation observation, long floor) {
    Command command = observation.command();
    if (command.verb().failsOnPurpose()) {
      expectReply(observation, reply -> false);
    }
    switch (command.family()) {
      case COUNTER, HASH_COUNTER, SCORE, LIST ->
          keys.computeIfAbsent(
                  command.key(), k -> new Tally(command, guarantees, model.violations()))
              .observe(observation);
      case REGISTER ->
          keys.computeIfAbsent(
                  command.key(), k -> new Register(command, guarantees, model.violations()))
              .observe(observation);
      case SHARED_COUNTER -> model.counter().observe(observation, floor);
      case SHARED_QUEUE -> model.queue().observe(observation);
      default -> observeWithoutKeyModel(observation);
    }
  }

  private void observeWithoutKeyModel(Observation observation) {
    if (observation.effect() == Verb.Effect.PUBLISH) {
      expectReply(observation, reply -> reply.matches("\\d"));
      model.deliveries().observe(observation);
    } else if (observation.command().verb() == Verb.EVAL_RO_ECHO) {
      expectReply(observation, observation.command().valueText()::equals);
    }
  }

  private void expectReply(Observation observation, Predicate<String> isOwn) {
    if (observation.hasReply() && !isOwn.test(observation.reply())) {
      report(Violation.Kind.FOREIGN_REPLY, observation.toString());
    }
  }

  private void report(Violation.Kind kind, String detail) {
    report(kind, "", detail);
  }

  private void report(Violation.Kind kind, String topic, String detail) {
    model
        .violations()
        .add(
            kind,
            topic,
            Thread.currentThread().getName() + ", after step " + previous + ": " + detail);
  }
}
