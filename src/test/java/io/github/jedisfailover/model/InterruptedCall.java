package io.github.jedisfailover.model;

import java.util.List;
import java.util.stream.IntStream;

/**
 * One step of an {@link InterruptTrial}, and the moment at which its thread is interrupted.
 *
 * @param delayMillis how long the interrupt follows the start of that moment
 */
record InterruptedCall(Moment moment, Step step, int delayMillis) {

  /** What the call is doing when the interrupt arrives. */
  enum Moment {
    BEFORE,
    AT_FULL_POOL,
    /** The server runs a slow read. */
    READING,
    /** The server runs a slow write, which it completes even if the connection is closed. */
    WRITING,
    /** A blocking command waits for an element. */
    BLOCKED,
    /** The master has received a write, and postpones it. */
    AT_PAUSED_MASTER,
    /** The master has applied a durable write, and the replicas do not acknowledge it. */
    AWAITING_REPLICAS
  }

  static InterruptedCall draw(Draw draw, Moment moment, int number) {
    Verb verb =
        switch (moment) {
          case BEFORE, AT_FULL_POOL ->
              draw.oneOf(Verb.INCRBY, Verb.EVAL, Verb.BLPOP, Verb.EVAL_RO_ECHO);
          case READING -> Verb.EVAL_RO_SLOW;
          case WRITING -> Verb.EVAL_SLOW;
          case BLOCKED -> Verb.BLPOP;
          case AT_PAUSED_MASTER, AWAITING_REPLICAS ->
              draw.oneOf(Verb.INCRBY, Verb.RPUSH, Verb.EVAL);
        };
    Step.Form transaction =
        draw.oneOf(
            Step.Form.TRANSACTION, Step.Form.WATCHED_TRANSACTION, Step.Form.TRANSACTION_FUNCTION);
    Step.Form form =
        verb.blocks()
            ? Step.Form.SINGLE
            : draw.oneOf(
                Step.Form.SINGLE,
                Step.Form.PIPELINE,
                verb.writes() ? transaction : Step.Form.SINGLE);
    List<Command> commands =
        IntStream.range(0, form == Step.Form.SINGLE || verb.isSlow() ? 1 : draw.between(1, 5))
            .mapToObj(i -> command(verb, "call" + number + "c" + i))
            .toList();
    return new InterruptedCall(
        moment, new Step(number, form, commands, 0, false), draw.between(5, 30));
  }

  private static Command command(Verb verb, String token) {
    Family family = verb.families().get(0);
    return new Command(verb, family, family.keyPrefix(0) + ":" + token, token, 1);
  }

  boolean writes() {
    return step.commands().get(0).verb().writes();
  }

  /** Whether the trial sees the write at the master. A transaction can be held before its EXEC. */
  boolean isKnownToBeSent() {
    return moment == Moment.AWAITING_REPLICAS
        || moment == Moment.AT_PAUSED_MASTER
            && (step.form() == Step.Form.SINGLE || step.form() == Step.Form.PIPELINE);
  }
}
